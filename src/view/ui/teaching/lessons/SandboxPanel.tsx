/** The panel of a lesson's sandbox ("What if" on screen): narration, fault buttons and a button back to the lesson. */

import { Minus, Pause, Play, Plus } from "lucide-react";
import { hasController } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { replicasToAcknowledge, usesWriteQuorum } from "../../../../model/protocol/config/effectiveConfig.ts";
import { leaveSandbox } from "../../../controllers/lessons/lessonPlayback.ts";
import { selectStory } from "../../../narration/selectStory.ts";
import { selectShardedStory } from "../../../narration/shards/shardedStories.ts";
import { isNarratedDiagram } from "../../../store/diagramStory.ts";
import { selectShownPlaying } from "../../../store/timeline/pendingActions.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { actionById } from "../../shared/actions/actions.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useEqualViewState, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../shared/hooks/useLatestChoice.ts";
import { RecoveryButtons } from "../remedies/RecoveryButtons.tsx";
import { useRealRunView } from "../whatIf/useRealRunView.ts";
import { ChoiceButton } from "./AnswerControls.tsx";
import { LessonHeading } from "./LessonNarration.tsx";
import { LessonPanel } from "./LessonPanel.tsx";
import {
  areClientsIdle,
  getFaultTarget,
  getNextMode,
  getOpenSandbox,
  SANDBOX_ACTIONS,
  startClientWrites,
} from "./sandbox.ts";

/** Shows how many replicas a write waits for, with buttons to change the number if the mode allows it. */
function WriteQuorumStepper({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const [quorumSize, choose] = useLatestChoice(replicasToAcknowledge(cluster), (_, key: "+" | "-") =>
    SANDBOX_ACTIONS[key](services),
  );
  const step = (key: "+" | "-", name: string, next: number) => {
    const Icon = key === "+" ? Plus : Minus;
    const canStep = next >= 1 && next <= cluster.replicaCount;
    return usesWriteQuorum(cluster) ? (
      <button
        type="button"
        className="lesson-step box stack place-centre"
        aria-label={name}
        {...ariaButtonProps(canStep, () => choose(next, key))}
      >
        <Icon size="1em" aria-hidden="true" />
      </button>
    ) : null;
  };
  return (
    <fieldset className="lesson-quorum row strong text-main frame tap-target">
      <legend className="sr-only">Write quorum</legend>
      {step("-", "Decrease the write quorum", quorumSize - 1)}
      <output className="grow text-centre nowrap">
        {hasController(cluster) ? "In sync: up to" : "Write quorum:"} {quorumSize} of {cluster.replicaCount}
      </output>
      {step("+", "Increase the write quorum", quorumSize + 1)}
    </fieldset>
  );
}

/** Buttons that crash or isolate a replica, and change the write quorum or the replication mode. */
export function SandboxButtons() {
  const services = useServices();
  // The buttons act on the real run, even while a what-if preview is shown.
  const name = useRealRunView((state) => getFaultTarget(state)?.name);
  const isPartitioned = useRealRunView(({ disconnectedLinks }) => disconnectedLinks.length > 0);
  const cluster = useRealRunView(({ config }) => config?.cluster);
  const showsLoad = useViewState(({ view }) => view === "load");
  const choice = (key: keyof typeof SANDBOX_ACTIONS, label: string) => (
    <ChoiceButton shortcut={key.toUpperCase()} label={label} onChoose={() => void SANDBOX_ACTIONS[key](services)} />
  );
  const partitionLabel = isPartitioned ? "Heal the network" : name && `Isolate ${name}`;
  const mode = cluster && getNextMode(cluster.mode);
  return (
    <div className="sandbox-controls flex wrap" role="group" aria-label="What if">
      {name === undefined ? null : choice("k", `Kill ${name}`)}
      {partitionLabel === undefined ? null : choice("d", partitionLabel)}
      {showsLoad ? <RecoveryButtons /> : null}
      {cluster === undefined || showsLoad ? null : <WriteQuorumStepper cluster={cluster} />}
      {mode === undefined || showsLoad ? null : choice("c", `Switch to ${mode}`)}
    </div>
  );
}

/** Suggests something to try until the user makes a change, and then narrates the effect. */
export function describeSandbox(state: ViewState): { readonly title: string; readonly more: string } {
  const { scenario, undoRuns } = state;
  if (undoRuns.at(-1)?.scenario === scenario) {
    const diagramStory = isNarratedDiagram(state.view) ? state.shownStory : undefined;
    const { headline, reason } = diagramStory ?? selectShardedStory(state) ?? selectStory(state);
    return { title: headline, more: reason };
  }
  const description = getOpenSandbox(state)?.about ?? "";
  return { title: description === "" ? "What if…" : description, more: "" };
}

export function PlayLink() {
  const services = useServices();
  const isPlaying = useViewState(selectShownPlaying);
  const Icon = isPlaying ? Pause : Play;
  return (
    <LinkButton isStandalone onPress={() => performAction(actionById("playPause"), services)}>
      <Icon size={16} aria-hidden="true" /> {isPlaying ? "Pause" : "Let it run"}
    </LinkButton>
  );
}

export function SandboxPanel() {
  const services = useServices();
  const { title, more } = useEqualViewState(describeSandbox);
  const isIdle = useViewState((state) => state.view !== "load" && areClientsIdle(state));
  return (
    <LessonPanel
      name="What if"
      head={<p className="muted">Changes here do not affect the lesson</p>}
      narration={
        <>
          <LessonHeading title={title} detail={more} />
          <SandboxButtons />
          {isIdle ? (
            <p>
              The clients have stopped writing.{" "}
              <LinkButton onPress={() => startClientWrites(services)}>Send more writes</LinkButton>
            </p>
          ) : null}
        </>
      }
    >
      <div className="row wrap gap-4">
        <Button className="large lesson-next" kind="main" onClick={() => void leaveSandbox(services)}>
          Back to the lesson <kbd>X</kbd>
        </Button>
        <PlayLink />
      </div>
    </LessonPanel>
  );
}
