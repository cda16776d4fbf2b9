/** The run's answers to the questions of a lesson, computed again only after a change that can affect them. */
import { useEffect, useMemo, useState } from "react";
import type { Micros } from "../../../base/units.ts";
import { errorWords } from "../../../base/wording.ts";
import {
  type AnsweredQuestion,
  askablesOf,
  measuringScene,
  sensibleQuestions,
} from "../../../data/scenarios/askable.ts";
import { AWAITED, type PlannedScene, type Scene, type SceneTime } from "../../../model/protocol/scene.ts";
import type { OwnLesson } from "../../store/ownLesson.ts";
import { useServices } from "../appContext.ts";

/** Real milliseconds without a change before the computation starts. */
const PAUSE = 250;

/** The computed answers; undefined while they are being computed. `problem` is the reason if that is impossible. */
interface Planned {
  readonly plan: readonly PlannedScene[] | undefined;
  readonly problem: string | undefined;
}

/** A text that changes only when the answers can change. */
function keyOf(scenes: readonly Scene[]): string {
  return JSON.stringify(
    scenes.map(({ at, ask }) => [at, ask && [ask.kind === "draw", ask.until, ask.measure, ask.provided]]),
  );
}

/** The answers that the run of a lesson gives to the questions of `scenes`. */
export function useAnswers({ inputs, until }: OwnLesson, scenes: readonly Scene[]): Planned {
  const { planScenes } = useServices();
  const key = keyOf(scenes);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key says all of the scenes that an answer depends on.
  const order = useMemo(() => ({ inputs, scenes, until }), [inputs, until, key]);
  const [done, setDone] = useState<Planned & { readonly order: typeof order }>();
  useEffect(() => {
    if (order.scenes.length === 0) return undefined;
    const givenUp = new AbortController();
    const { signal } = givenUp;
    const tell = (found: Planned) => signal.aborted || setDone({ ...found, order });
    const timer = setTimeout(() => {
      planScenes(order.inputs, order.scenes, order.until, signal).then(
        (plan) => tell({ plan, problem: undefined }),
        (error: unknown) => tell({ plan: undefined, problem: errorWords(error) }),
      );
    }, PAUSE);
    return () => {
      clearTimeout(timer);
      givenUp.abort();
    };
  }, [planScenes, order]);
  return done?.order === order ? done : { plan: undefined, problem: undefined };
}

/** The possible questions at one instant, undefined while computed, and the events for which they can wait. */
export interface Offer {
  readonly questions: readonly AnsweredQuestion[] | undefined;
  readonly awaited: readonly { readonly next: (typeof AWAITED)[number]; readonly at: Micros }[];
}

/** The questions that are sensible at the instant `at`, if they are answered at `until`. */
export function useOffer(lesson: OwnLesson, at: Micros | undefined, until: SceneTime): Offer {
  const askables = useMemo(() => askablesOf(lesson.inputs.config), [lesson.inputs.config]);
  const probes =
    at === undefined
      ? []
      : [
          ...askables.map(({ measure }) => measuringScene(at, until, measure)),
          ...AWAITED.map((next) => measuringScene(at, { next }, { of: "leader" })),
        ];
  const { plan } = useAnswers(lesson, probes);
  const answers = plan?.map(({ answer }) => answer);
  return {
    questions: answers && sensibleQuestions(askables, answers),
    awaited: AWAITED.flatMap((next, place) => {
      const reveal = answers?.[askables.length + place]?.reveal;
      return reveal === undefined ? [] : [{ next, at: reveal }];
    }),
  };
}
