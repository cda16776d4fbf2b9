/** The story beside the load diagram: kill a replica, restart it, and try the cures. */
import type { LoadHistory } from "../../../../model/protocol/overload.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { startRushHour } from "../../../controllers/rushHour.ts";
import { narrateOverload, type OverloadNarration } from "../../../narration/overloadStories.ts";
import { Button } from "../../controls/Button.tsx";
import { CureButtons } from "../../cures/CureButtons.tsx";
import { CURES } from "../../cures/cures.ts";
import { FaultButton, isStopped, useVoters } from "../../cures/FaultButton.tsx";
import { useServices, useView } from "../../hooks/appContext.ts";
import { DiagramStory } from "../parts/DiagramStory.tsx";
import { SandboxStory } from "../parts/SandboxStory.ts";

const QUESTIONS: Readonly<Record<OverloadNarration["phase"], string | undefined>> = {
  idle: undefined,
  calm: "What if one replica fails for a while?",
  outage: "Watch the queues for ten seconds. Will ending the outage be enough?",
  failing: "What restores service?",
  recovered: "Would it survive a longer outage?",
};

function StartButton() {
  const services = useServices();
  return <Button onClick={() => void notifyOnError(services, () => startRushHour(services))}>Start a rush hour</Button>;
}

export function UnsupportedStory() {
  return (
    <DiagramStory sentence="This cluster has no load diagram." reason="Open “Rush hour” to see one.">
      <StartButton />
    </DiagramStory>
  );
}

export function OverloadSandboxStory({ load }: { readonly load: LoadHistory }) {
  const stopped = useVoters().flatMap((replica) => (isStopped(replica) ? replica.replicaId : []));
  return <SandboxStory story={narrateOverload(load, stopped)} />;
}

export function OverloadStory({ load }: { readonly load: LoadHistory | undefined }) {
  const voters = useVoters();
  const hasCure = useView(({ config }) => config !== undefined && CURES.some(({ isOn }) => isOn(config)));
  if (load === undefined) return <DiagramStory sentence="Queues and load" reason="" />;
  const stopped = voters.filter(isStopped);
  const { phase, ...story } = narrateOverload(
    load,
    stopped.map(({ replicaId }) => replicaId),
  );
  // Killing a follower keeps an election out of the story.
  const target = stopped[0] ?? voters.findLast(({ role }) => role !== "leader") ?? voters[0];
  return (
    <DiagramStory {...story} question={QUESTIONS[phase]}>
      {hasCure || phase === "failing" || phase === "recovered" ? <CureButtons /> : null}
      {phase === "idle" ? <StartButton /> : null}
      {phase === "idle" || phase === "failing" || target === undefined ? null : <FaultButton replica={target} />}
    </DiagramStory>
  );
}
