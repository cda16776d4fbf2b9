/** The story beside the load diagram: kill a replica, restart it, and try the remedies. */
import type { LoadHistory } from "../../../../model/protocol/overload/overload.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { restartUnderHeavyLoad } from "../../../controllers/overload/heavyLoad.ts";
import { startRushHour } from "../../../controllers/overload/rushHour.ts";
import { narrateOverload, type OverloadNarration } from "../../../narration/overload/overloadStories.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { FaultButton, isStopped, useVoters } from "../../teaching/remedies/FaultButton.tsx";
import { RemedyButtons } from "../../teaching/remedies/RemedyButtons.tsx";
import { OVERLOAD_REMEDIES } from "../../teaching/remedies/remedies.ts";
import { DiagramStory } from "../parts/diagramFrame/DiagramStory.tsx";
import { SandboxStory } from "../parts/diagramFrame/SandboxStory.ts";

const QUESTIONS: Readonly<Record<OverloadNarration["phase"], string | undefined>> = {
  idle: undefined,
  unlimited: "What if searches took time, and many more customers came?",
  calm: "What if one replica fails for a while?",
  outage: "Watch the queues for ten seconds. Will ending the outage be enough?",
  failing: "What restores service?",
  recovered: "Would it survive a longer outage?",
};

function StartButton() {
  const services = useServices();
  return (
    <Button onClick={() => void notifyOnError(services, () => startRushHour(services))}>
      Start the example run “Rush hour”
    </Button>
  );
}

export function UnsupportedStory() {
  return (
    <DiagramStory headline="This cluster has no load diagram." reason="The example run has a cluster with one.">
      <StartButton />
    </DiagramStory>
  );
}

function narrateWithReplicas(load: LoadHistory, voters: readonly ReplicaSummary[]): OverloadNarration {
  const stoppedVoters = voters.filter(isStopped);
  return narrateOverload(
    load,
    stoppedVoters.map(({ replicaId }) => replicaId),
    stoppedVoters.flatMap(({ replicaId, alive }) => (alive ? replicaId : [])),
  );
}

export function OverloadSandboxStory({ load }: { readonly load: LoadHistory }) {
  return <SandboxStory story={narrateWithReplicas(load, useVoters())} />;
}

export function OverloadStory({ load }: { readonly load: LoadHistory | undefined }) {
  const services = useServices();
  const voters = useVoters();
  const hasRemedy = useViewState(
    ({ config }) => config !== undefined && OVERLOAD_REMEDIES.some(({ isOn }) => isOn(config)),
  );
  if (load === undefined) return <DiagramStory headline="Queues and load" reason="" />;
  const { phase, ...story } = narrateWithReplicas(load, voters);
  if (phase === "idle" || phase === "unlimited")
    return (
      <DiagramStory
        {...story}
        question={QUESTIONS[phase]}
        note="Both buttons start a new run. Undo brings this run back."
      >
        <Button kind="main" onClick={() => void restartUnderHeavyLoad(services)}>
          Restart this cluster under heavy load
        </Button>
        <StartButton />
      </DiagramStory>
    );
  // Killing a follower keeps an election out of the story.
  const target = voters.find(isStopped) ?? voters.findLast(({ role }) => role !== "leader") ?? voters[0];
  return (
    <DiagramStory {...story} question={QUESTIONS[phase]}>
      {hasRemedy || phase === "failing" || phase === "recovered" ? <RemedyButtons /> : null}
      {phase === "failing" || target === undefined ? null : <FaultButton replica={target} />}
    </DiagramStory>
  );
}
