/** The causes of a lost write, a stale read or a violation: one sentence, then what each replay showed. */
import type { ReactNode } from "react";
import type { OutcomeCauses, TestedCause } from "../../../../model/protocol/events/outcomeCauses.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { rewriteRun } from "../../../controllers/runLifecycle.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import type { CausesResult } from "./useOutcomeCauses.ts";

const openReplay = intention(
  async (turn, { text, inputs }: TestedCause, { end: at, omitsLaterFaults }: OutcomeCauses): Promise<void> => {
    const describe = (branch: string): string =>
      `Replayed without this cause${omitsLaterFaults ? " and the faults that followed the outcome" : ""}. The earlier run is kept as “${branch}”.`;
    const replay = {
      inputs,
      isAdapted: true,
      at,
      name: `Replay without the cause “${text}”`,
      isReplay: true,
      describe,
    };
    await turn.run.pause();
    await rewriteRun(turn, () => replay);
  },
);

export function CauseList({ result }: { readonly result: CausesResult }): ReactNode {
  const services = useServices();
  if (result.obstacle !== undefined) return <p>{result.obstacle}</p>;
  // A screen reader would announce every change of the count.
  if (!result.isDone)
    return (
      <p className="note">
        Replaying the run without each possible cause…<span aria-hidden="true"> Replay {result.replayCount + 1}.</span>
      </p>
    );
  if (result.causes === undefined)
    return <p>There are no causes to test, because a replay does not show this outcome.</p>;
  const { causes: answer } = result;
  const { summary, causes, caveats, method, victim } = answer;
  return (
    <>
      <p className="strong">{summary}</p>
      <ul>
        {causes.map((cause) => (
          <li key={`${cause.commands} ${cause.option}`} className="border-above pad-y-1">
            <p>{cause.text}.</p>
            <p>
              <span className="muted">{cause.finding}</span>{" "}
              <LinkButton
                label={`Open this replay. ${cause.text}. ${cause.finding}`}
                onPress={() => openReplay(services, cause, answer)}
              >
                Open this replay
              </LinkButton>
            </p>
          </li>
        ))}
      </ul>
      {caveats.map((caveat) => (
        <p key={caveat}>{caveat}</p>
      ))}
      <p className="note">
        {method}
        {victim && ` The diagram follows one affected item, “${victim.item.latest?.payload.name || victim.item.id}”.`}
      </p>
    </>
  );
}
