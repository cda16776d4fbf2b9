/** The chapters in the list of lessons: question, picture, length, and the person's guesses after it was played. */
import { Check } from "lucide-react";
import { type Ref, useMemo } from "react";
import { fifthPart, fourthPart, secondPart, thirdPart } from "../../../data/course/course.ts";
import { textbookTerms } from "../../../data/course/textbookTerms.ts";
import { shopPlaces } from "../../../data/places/shopPlaces.ts";
import { chaptersDone } from "../../storage/courseProgress.ts";
import { plural } from "../../store/format.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { useMedia } from "../useMedia.ts";
import { PHONE } from "../windows.ts";
import { allChapters, type ChapterLesson } from "./chapters.ts";
import "./course.css";
import { Button } from "../controls/Button.tsx";
import { MomentFigure } from "./MomentFigure.tsx";
import { startChapter } from "./playing.ts";

/** Size of a chapter's picture, and the margin around its dots, in the units of the SVG picture. */
const SIZE = { width: 164, height: 108, margin: 8 } as const;

/** All products as one SVG path of dots, scaled to fit into the picture. */
function dotsOf(all: Float64Array): string {
  const [xs, ys] = [all.filter((_, at) => at % 2 === 0), all.filter((_, at) => at % 2 === 1)];
  const scaled = (values: Float64Array, room: number) => {
    const [least, most] = [Math.min(...values), Math.max(...values)];
    return (value: number) => SIZE.margin + ((value - least) / (most - least)) * (room - 2 * SIZE.margin);
  };
  const [across, down] = [scaled(xs, SIZE.width), scaled(ys, SIZE.height)];
  return Array.from(xs, (x, at) => `M${across(x).toFixed(1)} ${down(ys[at] ?? 0).toFixed(1)}h0`).join("");
}

/** The picture of a chapter about the map. Screen readers skip it, because the text beside it says the same. */
function MapFigure() {
  return (
    <svg className="moment wide line-below block" viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} aria-hidden="true">
      <path strokeWidth="4.5" strokeLinecap="round" d={dotsOf(shopPlaces("meaning").all)} />
    </svg>
  );
}

interface ChapterCardProps {
  readonly lesson: ChapterLesson;
  /** The person's guesses in the chapter; undefined when it was never played to its end. */
  readonly guesses: readonly string[] | undefined;
  readonly button: Ref<HTMLButtonElement> | undefined;
}

function ChapterCard({ lesson, guesses, button }: ChapterCardProps) {
  const services = useServices();
  const close = useCloseDialog();
  const isOpen = useView((state) => state.lesson?.name === lesson.name);
  const isPhone = useMedia(PHONE);
  const { chapter: number, question, minutes } = lesson.chapter.facts;
  const term = textbookTerms[lesson.name];
  const start = () => {
    close();
    void startChapter(services, lesson);
  };
  const present = () => {
    start();
    services.store.setState({ presents: true });
  };
  return (
    <li className="chapter rows starts box pad-y-3 pad-x-4" data-open={isOpen ? "" : undefined}>
      {lesson.chapter.scenes[0]?.picture === "map" ? <MapFigure /> : <MomentFigure name={lesson.name} />}
      <h3 className="large breaks" id={`chapter-${lesson.name}`}>
        {number === undefined ? null : <span className="faint">{number}</span>} {question}
      </h3>
      <p className="note">
        {term}
        {term === undefined ? null : <br />}
        {plural(minutes, "minute")}
      </p>
      {guesses === undefined ? null : (
        <p className="row gap-1">
          <Check size={16} aria-hidden="true" /> done{guesses.length === 0 ? "" : `; you said ${guesses.join(", ")}`}
        </p>
      )}
      <div className="row wrap gap-1">
        <Button
          ref={button}
          kind={guesses === undefined ? "main" : undefined}
          aria-describedby={`chapter-${lesson.name}`}
          aria-label={`${isOpen ? "Start again" : "Start"}: ${question}`}
          onClick={start}
        >
          {isOpen ? "Start again" : "Start"}
        </Button>
        {isPhone ? null : (
          <Button kind="quiet" aria-label={`Present: ${question}`} title="Present to a class" onClick={present}>
            Present
          </Button>
        )}
      </div>
    </li>
  );
}

/** A sentence that names the chapters of the timed lecture. */
function lectureWords(chapters: readonly ChapterLesson[]): string {
  const timed = chapters.flatMap(({ chapter: { facts } }) => (facts.lecture === undefined ? [] : [facts]));
  const numbers = new Intl.ListFormat("en-GB").format(timed.map(({ chapter }) => String(chapter)));
  const end = Math.max(...timed.map(({ lecture }) => lecture?.high ?? 0));
  return `Chapters ${numbers} together make a lecture of ${end} minutes.`;
}

interface ChapterListProps {
  /** Gets the button of the first chapter that is not done, so that the list can open there. */
  readonly next: Ref<HTMLButtonElement>;
}

/** The chapters in five groups: with a leader, without a leader, with shards, with changes of members, and with a turn. */
export function ChapterList({ next }: ChapterListProps) {
  const chapters = useMemo(allChapters, []);
  const done = useMemo(() => chaptersDone(), []);
  const firstOpen = chapters.find(({ name }) => done[name] === undefined);
  const cards = (lessons: readonly ChapterLesson[]) => (
    <ul className="chapters rows gap-3">
      {lessons.map((lesson) => (
        <ChapterCard
          key={lesson.name}
          lesson={lesson}
          guesses={done[lesson.name]}
          button={lesson === firstOpen ? next : undefined}
        />
      ))}
    </ul>
  );
  return (
    <>
      <p className="quiet">{lectureWords(chapters)}</p>
      {cards(chapters.filter(({ name }) => ![...secondPart, ...thirdPart, ...fourthPart, ...fifthPart].includes(name)))}
      <h3 className="large">Without a leader, and across continents</h3>
      {cards(chapters.filter(({ name }) => secondPart.includes(name)))}
      <h3 className="large">Many shards on several machines</h3>
      {cards(chapters.filter(({ name }) => thirdPart.includes(name)))}
      <h3 className="large">Servers come and go</h3>
      {cards(chapters.filter(({ name }) => fourthPart.includes(name)))}
      <h3 className="large">Your turn</h3>
      {cards(chapters.filter(({ name }) => fifthPart.includes(name)))}
    </>
  );
}
