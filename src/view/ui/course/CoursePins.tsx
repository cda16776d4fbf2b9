/** Marks of a lesson on the stage: a ring around the replica or client to look at, and labels after an answer. */
import type { Address } from "../../../base/ids.ts";
import { isExplained, reasonOf } from "../../../data/scenarios/answers.ts";
import { type Box, centreOf, type Point } from "../../layout/geometry.ts";
import { roomBeside, type StageLayout } from "../../layout/stageLayout.ts";
import { answerOf, type CoursePlay, playOf, sceneOf, sceneQuestion } from "../../store/course.ts";
import { useView } from "../appContext.ts";
import { PictureNumbers } from "../numbers/PictureNumbers.tsx";
import { useRootMark } from "../rootMark.ts";
import "./course.css";

/** A label on a replica, after a question was answered. */
interface Pin {
  readonly replica: number;
  readonly say: string;
  readonly isRight: boolean;
}

/** The labels on the guessed and the right replica after an answer. Earlier, a whole class would see the guess. */
function pinsOf(play: CoursePlay): readonly Pin[] {
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  if (play.step !== "answered" || question?.kind !== "pick" || truth === undefined) return [];
  const guess = play.guesses[play.at];
  const right = { replica: truth.value, say: guess === truth.value ? "✓ as you said" : "✓ it leads", isRight: true };
  if (typeof guess !== "number" || guess === truth.value) return [right];
  return [right, { replica: guess, say: "your guess", isRight: false }];
}

const grown = (length: number) => `calc(${length}px * var(--grow))`;

/** The place of an element whose middle is at `x` and `y` on the stage. */
const placeAt = ({ x, y }: Point) => ({ left: grown(x), top: grown(y) });

/** Room for a label, in units of the stage. */
const PIN = { width: 132, height: 30 };

/** The labels that have room beside their replicas. The list of answers has the same texts. */
export function placedPins<Placed extends Pick<Pin, "replica">>(layout: StageLayout, pins: readonly Placed[]) {
  const others: Box[] = [];
  return pins.flatMap((pin) => {
    const place = layout.replicas.find(({ replicaId }) => replicaId === pin.replica);
    const room = place && roomBeside(layout, place, PIN, others);
    if (room === undefined) return [];
    others.push(room);
    return [{ ...pin, room }];
  });
}

/** The replica or client to look at: the scene's, then the one that shows the answer, or why a guess was wrong. */
export function lookOf(play: CoursePlay): Address | undefined {
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  if (play.step === "said" || play.step === "asking") return sceneOf(play)?.look;
  if (play.step !== "answered" || question === undefined || truth === undefined) return undefined;
  if (!isExplained(question, truth)) return undefined;
  return reasonOf(question, truth, play.guesses[play.at])?.look ?? question.look;
}

/** Outer radius of the ring in CSS pixels. With enough space, the ring is between the replica and its name. */
export function lookRadius({ reach, cardGap }: StageLayout["sizes"]): number {
  return reach + Math.max(3, Math.min(6, cardGap));
}

/** Distance in CSS pixels between the border of a client and the ring around it. */
const AROUND_SHOP = 8;

/** Centre, width and height of the ring around `member` in CSS pixels; undefined if it is not on the stage. */
function ringAround({ replicas, clients, sizes }: StageLayout, member: Address | undefined) {
  const replica = replicas.find(({ replicaId }) => replicaId === member);
  // A replica without a vote is smaller than those of the ring.
  const size = 2 * lookRadius(replica?.own ?? sizes);
  if (replica !== undefined) return { x: replica.x, y: replica.y, width: size, height: size };
  const pill = clients.find(({ clientId }) => clientId === member)?.pill;
  if (pill === undefined) return undefined;
  return { ...centreOf(pill), width: pill.width + 2 * AROUND_SHOP, height: pill.height + 2 * AROUND_SHOP };
}

/** The numbers that can be dragged, each beside its replica. */
function NumberPins({ layout }: { readonly layout: StageLayout }) {
  const numbers = useView(({ dragging }) => dragging?.drag.numbers);
  const pins = [...new Set(numbers?.flatMap(({ look }) => look ?? []))].map((replica) => ({ replica }));
  return placedPins(layout, pins).map(({ replica, room }) => (
    <span key={replica} className="drag-pin large" style={placeAt(centreOf(room))}>
      <PictureNumbers member={replica} />
    </span>
  ));
}

/** The marks of a lesson on the stage. Screen readers skip them, because the text of the lesson says the same. */
export default function CoursePins({ layout }: { readonly layout: StageLayout }) {
  const play = useView(playOf);
  // Lessons about a store of several shards are about machines, which are marked in the picture of the shards.
  const isStore = useView(({ store }) => store !== undefined);
  // The marks of an answer are those of the lesson's own run.
  const isPreview = useView(({ preview }) => preview !== undefined);
  const ring = play === undefined || isStore || isPreview ? undefined : ringAround(layout, lookOf(play));
  useRootMark("ringed", ring === undefined ? undefined : "");
  if (play === undefined || isStore) return null;
  return (
    <div className="course-marks" aria-hidden="true">
      {ring === undefined ? null : (
        <span
          className="course-look"
          data-shows={play.step === "answered" ? "" : undefined}
          style={{ ...placeAt(ring), width: grown(ring.width), height: grown(ring.height) }}
        />
      )}
      {placedPins(layout, isPreview ? [] : pinsOf(play)).map(({ replica, say, isRight, room }) => (
        <span
          key={replica}
          className="course-pin inverts medium strong unbroken ink box"
          data-right={isRight ? "" : undefined}
          style={placeAt(centreOf(room))}
        >
          {say}
        </span>
      ))}
      <NumberPins layout={layout} />
    </div>
  );
}
