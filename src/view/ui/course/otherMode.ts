/** Plays the question of a scene again in another mode of replication, and says the answer there. */
import { earlier } from "../../../base/units.ts";
import { withCapital } from "../../../base/wording.ts";
import { answerWords } from "../../../data/scenarios/answers.ts";
import type { ReplicationMode } from "../../../model/protocol/config.ts";
import type { Measure, Scene } from "../../../model/protocol/scene.ts";
import { attempt } from "../../page/attempt.ts";
import { playOf, sceneOf } from "../../store/course.ts";
import type { AppServices } from "../appContext.ts";
import { playAside } from "./playing.ts";

/** Ends of the sentence "see it ...", for each mode of replication. */
export const MODE_WORDS: Readonly<Record<ReplicationMode, string>> = {
  asynchronous: "if it waited for no other copy",
  quorum: "if it waited for more than half",
  synchronous: "if it waited for every copy",
  leaderless: "if nobody led",
};

/** Measures of a single write, which its messages show. */
const OF_ONE_WRITE: ReadonlySet<Measure["of"]> = new Set(["copies", "writeTime"]);

/** Plays the lesson's run in `mode` up to the answer of the present question, and then leads back to the chapter. */
export async function seeInMode(services: AppServices, mode: ReplicationMode): Promise<void> {
  const { lesson } = services.store.getState();
  const play = playOf(services.store.getState());
  const { ask, speed = 1 } = (play && sceneOf(play)) ?? {};
  if (lesson === undefined || play === undefined || ask === undefined) return;
  const { config, commands } = lesson.inputs;
  const inputs = { ...lesson.inputs, config: { ...config, cluster: { ...config.cluster, mode } } };
  const { scenes, until } = play.chapter;
  const plan = await attempt(services, () => services.planScenes(inputs, scenes.slice(0, play.at + 1), until));
  if (plan === undefined || playOf(services.store.getState()) !== play) return;
  const { at: stop, answer } = plan[play.at] ?? {};
  if (stop === undefined || answer === undefined)
    return services.store.getState().notify(`${withCapital(MODE_WORDS[mode])}, the question would have no answer.`);
  // The write that a question is about may be on its way already.
  const isUnderWay = ask.measure.of === "copies";
  const begun = isUnderWay ? commands.findLast(({ at, command }) => command.kind === "write" && at < stop) : undefined;
  const at = earlier(stop, begun?.at ?? stop);
  const told: readonly Scene[] = [
    { at, speed, notes: "", say: `Once more, ${MODE_WORDS[mode]}. ${ask.words}` },
    {
      at: answer.reveal,
      speed,
      notes: "",
      say: `${withCapital(MODE_WORDS[mode])}, the answer is: ${answerWords(ask, answer)}.`,
      picture: OF_ONE_WRITE.has(ask.measure.of) ? "messages" : undefined,
    },
  ];
  await playAside(services, { inputs, scenes: told, until }, at);
}
