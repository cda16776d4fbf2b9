/** Computes the answers to a draft lesson's questions, and recomputes them only after edits that can affect them. */
import { useEffect, useMemo, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import type { Micros } from "../../../../base/units.ts";
import {
  type AnsweredQuestion,
  filterMeaningfulQuestions,
  listQuestionTemplates,
  measuringScene,
} from "../../../../data/scenarios/lessons/questionTemplates.ts";
import {
  AWAITABLE_EVENTS,
  type PlannedScene,
  type Scene,
  type SceneTime,
} from "../../../../model/protocol/lessons/lessonScenes.ts";
import type { LessonDraft } from "../../../store/lessons/lessonDraft.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

const DEBOUNCE_MS = 250;

/** `plan` is undefined while it is being computed. `problem` is the error message if that fails. */
interface PlanResult {
  readonly plan: readonly PlannedScene[] | undefined;
  readonly problem: string | undefined;
}

/** The key changes only when the answers might change. */
function buildCacheKey(scenes: readonly Scene[]): string {
  return JSON.stringify(
    scenes.map(({ at, ask }) => [at, ask && [ask.kind === "draw", ask.until, ask.measure, ask.provided]]),
  );
}

export function useSceneAnswers({ inputs, until }: LessonDraft, scenes: readonly Scene[]): PlanResult {
  const { planScenes } = useServices();
  const key = buildCacheKey(scenes);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key says all of the scenes that an answer depends on.
  const request = useMemo(() => ({ inputs, scenes, until }), [inputs, until, key]);
  const [latest, setLatest] = useState<PlanResult & { readonly request: typeof request }>();
  useEffect(() => {
    if (request.scenes.length === 0) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const report = (result: PlanResult) => signal.aborted || setLatest({ ...result, request });
    const timer = setTimeout(() => {
      planScenes(request.inputs, request.scenes, request.until, signal).then(
        (plan) => report({ plan, problem: undefined }),
        (error: unknown) => report({ plan: undefined, problem: errorMessage(error) }),
      );
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [planScenes, request]);
  return latest?.request === request ? latest : { plan: undefined, problem: undefined };
}

/**
 * The questions that can be asked at one time (undefined while loading), and the events that an answer can wait for.
 */
export interface QuestionOptions {
  readonly questions: readonly AnsweredQuestion[] | undefined;
  readonly awaited: readonly { readonly next: (typeof AWAITABLE_EVENTS)[number]; readonly at: Micros }[];
}

/** Finds the questions that make sense if asked at `at` and answered at `until`. */
export function useQuestionOptions(lesson: LessonDraft, at: Micros | undefined, until: SceneTime): QuestionOptions {
  const templates = useMemo(() => listQuestionTemplates(lesson.inputs.config), [lesson.inputs.config]);
  const probes =
    at === undefined
      ? []
      : [
          ...templates.map(({ measure }) => measuringScene(at, until, measure)),
          ...AWAITABLE_EVENTS.map((next) => measuringScene(at, { next }, { of: "leader" })),
        ];
  const { plan } = useSceneAnswers(lesson, probes);
  const answers = plan?.map(({ answer }) => answer);
  return {
    questions: answers && filterMeaningfulQuestions(templates, answers),
    awaited: AWAITABLE_EVENTS.flatMap((next, index) => {
      const reveal = answers?.[templates.length + index]?.reveal;
      return reveal === undefined ? [] : [{ next, at: reveal }];
    }),
  };
}
