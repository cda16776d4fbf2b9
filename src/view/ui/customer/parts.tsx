/** The parts of a shop's window for the rest of the page. Until their code is loaded, the page stays as it was. */
import { lateScript } from "../../../base/lateScripts.ts";
import { part } from "../controls/part.tsx";
import { StageCounters } from "../notices/Counters.tsx";
import { Steps } from "../steps/Steps.tsx";

const script = lateScript(() => import("./late.ts"));
const late = script.load;

/** True once the code for the window of a shop is loaded. Until then, the stage keeps its size. */
export function canShowWindows(): boolean {
  return script.loaded !== undefined;
}

/** If the code of these four parts is missing, only the window reports it. */
const isQuiet = true;

export const CustomerWindow = part("The window of this shop", async () => ({ default: (await late()).CustomerWindow }));
export const CustomerWords = part(
  "What keeps the customer waiting",
  async () => ({ default: (await late()).CustomerWords }),
  {
    isQuiet,
    waiting: <Steps />,
  },
);
export const CustomerCounters = part("The counters", async () => ({ default: (await late()).CustomerCounters }), {
  isQuiet,
  waiting: <StageCounters />,
});
export const AnswerArrow = part("The arrow to the window", async () => ({ default: (await late()).AnswerArrow }), {
  isQuiet,
});
