/** The cluster menu: N, W and R, regions, sharding, stand-ins, failover, and the modes if the toolbar lacks them. */

import { Popover } from "@base-ui/react/popover";
import { CircleDashed, Globe } from "lucide-react";
import { type KeyboardEvent, type ReactNode, type Ref, useContext, useEffect, useEffectEvent, useRef } from "react";
import { plural } from "../../../../base/formatText.ts";
import { hasController, hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, ReplicationMode } from "../../../../model/protocol/config/config.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import { DEFAULT_SHARDS, type ShardsConfig } from "../../../../model/protocol/shards/shards.ts";
import { type Failover, setFailover } from "../../../controllers/controller/failoverSettings.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { startStandInCluster, startWithoutStandIns } from "../../../controllers/leaderless/standInCluster.ts";
import { setReplicationMode } from "../../../controllers/replication/replicationMode.ts";
import { restartWithConfig } from "../../../controllers/runLifecycle.ts";
import { disableSharding, toggleSharding, whyShardingIsLocked } from "../../../controllers/shards/shardSettings.ts";
import { describeReplicationMode, MODE_DISPLAY_ORDER } from "../../../narration/replication/replicationModeText.ts";
import { MODE_TITLES } from "../../../store/clusterKind.ts";
import { selectSupports } from "../../../store/featureSupport.ts";
import { formatList } from "../../../store/format.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { getShardingBlocker } from "../../../store/shards/shardConversion.ts";
import { actionById } from "../../shared/actions/actions.ts";
import type { ActionId } from "../../shared/actions/actionTypes.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { type SegmentedChoice, SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../shared/hooks/useRunQuery.ts";
import { applyRegionDraft, countDraftReplicas, type RegionDraft } from "../regions/regionDraft.ts";
import { REGION_PRESETS } from "../regions/regionPresets.ts";
import { dotsWidth, ModeDots } from "./ModeDots.tsx";
import { ModeSelector, ShowModeChoice, ToolbarShowsModes } from "./ModeSelector.tsx";
import { QuorumNotes, QuorumSteppers } from "./QuorumSteppers.tsx";
import { ShardOptions } from "./ShardOptions.tsx";

const FAILOVERS: readonly SegmentedChoice<Failover>[] = [
  { value: "election", label: "By election" },
  { value: "controller", label: "By a controller" },
];

/** Describes the "Sharded cluster" option using the current shard settings, or the defaults. */
function describeShards(shards: ShardsConfig | undefined): string {
  const { count, machines } = shards ?? DEFAULT_SHARDS;
  return `The data is split into ${plural(count, "shard")} on ${plural(machines, "machine")}.`;
}

/** The icon for shards: a small table of rows and columns. */
function ShardsIcon({ width }: { readonly width: number }) {
  const cells = [0, 1, 2].flatMap((row) => [0, 1, 2].map((column) => [row, column] as const));
  return (
    <svg width={width} height={30} aria-hidden="true">
      {cells.map(([row, column]) => (
        <circle
          key={`${row} ${column}`}
          cx={8.5 + 15 * column}
          cy={5 + 10 * row}
          r={3.4}
          fill={row === column ? "currentColor" : "none"}
          stroke="currentColor"
          strokeWidth={1.4}
        />
      ))}
    </svg>
  );
}

interface ChoiceProps {
  readonly ref?: Ref<HTMLButtonElement> | undefined;
  readonly name: string;
  readonly label: string;
  readonly digit?: number | undefined;
  readonly isChosen?: boolean;
  /** Why the option cannot be chosen. The reason replaces `label`. */
  readonly unavailable?: string | undefined;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}

/** One option in the list, with its icon and digit shortcut. */
function Choice({ ref, name, label, digit, isChosen, unavailable, onChoose, children }: ChoiceProps) {
  return (
    <li>
      <button
        ref={ref}
        type="button"
        className="mode-choice inverts row gap-4 full-width rounded pad-y-1 pad-x-2"
        aria-pressed={isChosen}
        {...ariaButtonProps(unavailable === undefined, onChoose)}
      >
        {children}
        <span className="grow">
          <strong className="bold block">{name}</strong>
          <span className="block small">{unavailable ?? label}</span>
        </span>
        {digit === undefined ? null : <kbd className="medium">{digit}</kbd>}
      </button>
    </li>
  );
}

/** Sharding replays the run, so it depends on the initial settings, which a frame does not have. */
async function queryShardingBlocker(session: SessionReader): Promise<string | undefined> {
  return getShardingBlocker((await session.inputs()).inputs);
}

function ShardedChoice(props: ChoiceProps) {
  const { answer } = useRunQuery(queryShardingBlocker);
  const lockReason = useViewState(whyShardingIsLocked);
  return <Choice {...props} unavailable={props.isChosen ? undefined : (lockReason ?? answer)} />;
}

function listRegions({ regions }: ClusterConfig): string {
  return formatList(regions.map(({ name, replicas }) => `${replicas.length} in ${name}`));
}

const chooseRegions = intention(async (turn, draft: RegionDraft, regionList: string) => {
  const cluster = turn.store.getState().config?.cluster;
  if (cluster === undefined || listRegions(cluster) === regionList) return;
  await restartWithConfig(turn, countDraftReplicas(draft.rows), (config) => applyRegionDraft(config, draft));
});

function RegionChoices({ cluster, onClose }: { readonly cluster: ClusterConfig; readonly onClose: () => void }) {
  const services = useServices();
  const icon = <Globe width={dotsWidth(cluster)} height={20} aria-hidden="true" />;
  const openForm = () => {
    onClose();
    services.store.getState().openDialog({ kind: "regions" });
  };
  return (
    <>
      {REGION_PRESETS.filter(({ isFeatured }) => isFeatured).map(({ name, draft }) => {
        const regionList = formatList(draft.rows.map((row) => `${row.replicaCount} in ${row.name}`));
        const start = () => {
          onClose();
          void chooseRegions(services, draft, regionList);
        };
        return (
          <Choice
            key={name}
            name={name}
            label={`Replicas: ${regionList}.`}
            isChosen={regionList === listRegions(cluster)}
            onChoose={start}
          >
            {icon}
          </Choice>
        );
      })}
      <Choice name="Other regions…" label="Choose your own regions, or none." onChoose={openForm}>
        {icon}
      </Choice>
    </>
  );
}

const chooseClusterKind = intention(async (turn, kind: ReplicationMode) => {
  const state = turn.store.getState();
  // A puzzle's cluster stays sharded, so there the mode applies to each shard.
  if (state.sharded !== undefined && !isPuzzleOpen(state)) await disableSharding(turn, kind);
  else if (kind !== state.config?.cluster.mode) await setReplicationMode(turn, kind);
  else if (state.config.cluster.standIns !== undefined) await startWithoutStandIns(turn);
});

const enableSharding = intention(async (turn) => {
  if (turn.store.getState().sharded === undefined) await toggleSharding(turn);
});

const enableStandIns = intention(async (turn) => {
  if (turn.store.getState().config?.cluster.standIns === undefined) await startStandInCluster(turn);
});

const chooseFailover = intention(async (turn, failover: Failover) => {
  const cluster = turn.store.getState().config?.cluster;
  if (cluster === undefined || !hasLeader(cluster)) return turn.refuse("A leaderless cluster has no failover.");
  if (hasController(cluster) !== (failover === "controller")) await setFailover(turn, failover);
});

export default function ClusterPopup({ isOpen, anchor, onOpen, earlyKey }: PopupProps) {
  const services = useServices();
  const cluster = useViewState((state) => state.config?.cluster);
  const shards = useViewState((state) => state.sharded?.config);
  const canCompare = useViewState((state) => selectSupports(state, "comparison"));
  const isPuzzle = useViewState(isPuzzleOpen);
  const offersRegions = useViewState((state) => selectSupports(state, "regions")) && !isPuzzle;
  const showChoice = useContext(ShowModeChoice);
  // Regions take the place of the modes. With shards or stand-ins, the modes' rows stay, and remove them.
  const listsModes = !useContext(ToolbarShowsModes) || !offersRegions;
  const hasStandIns = cluster?.standIns !== undefined;
  const chosenRef = useRef<HTMLButtonElement>(null);
  const choose = (kind: ReplicationMode) => {
    onOpen(false);
    showChoice({ mode: kind }, () => void chooseClusterKind(services, kind));
  };
  const chooseShards = () => {
    onOpen(false);
    void enableSharding(services);
  };
  const chooseStandIns = () => {
    onOpen(false);
    void enableStandIns(services);
  };
  /** Selects the option for a digit key. Returns false for any other key. */
  const press = (key: string): boolean => {
    const kind = MODE_DISPLAY_ORDER[Number(key) - 1];
    if (kind !== undefined) choose(kind);
    else if (key === String(MODE_DISPLAY_ORDER.length + 1)) chooseShards();
    else return false;
    return true;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey || event.altKey) && press(event.key)) event.preventDefault();
  };
  const pressEarly = useEffectEvent((key: string) => void press(key));
  useEffect(() => {
    if (isOpen && earlyKey !== undefined) pressEarly(earlyKey);
  }, [isOpen, earlyKey]);
  // Close any what-if preview, because the popup shows and changes the real run.
  useEffect(() => {
    if (isOpen) services.store.getState().resetWhatIf();
  }, [services, isOpen]);
  // A step of N can ask for confirmation in a dialog.
  const hasDialog = useViewState(({ dialog }) => dialog?.kind === "newRun");
  useEffect(() => {
    if (hasDialog) onOpen(false);
  }, [hasDialog, onOpen]);
  if (cluster === undefined) return null;
  const chosenMode = shards === undefined && !hasStandIns ? cluster.mode : undefined;
  const runAction = (id: ActionId) => {
    onOpen(false);
    void performAction(actionById(id), services);
  };
  // Anchored to the toolbar's left end, the menu covers the story instead of the cluster that it changes.
  const getToolbar = (): HTMLElement | null => anchor.current?.closest("header") ?? null;
  return (
    <Popover.Root open={isOpen} onOpenChange={onOpen}>
      <Popover.Portal container={getToolbar()}>
        <Popover.Positioner className="popup-positioner" anchor={getToolbar} align="start">
          <Popover.Popup
            className="popup mode-list pad-y-2 pad-x-2"
            data-wide={shards === undefined ? undefined : ""}
            initialFocus={chosenRef}
            finalFocus={anchor}
            onKeyDown={onKeyDown}
          >
            <Popover.Title className="sr-only">Cluster</Popover.Title>
            <div className="stack border-below pad-y-2 pad-x-2">
              <div className="mode-quorums row wrap">
                <QuorumSteppers cluster={cluster} />
              </div>
              <QuorumNotes cluster={cluster} />
            </div>
            <ul className="pad-y-2">
              {(listsModes ? MODE_DISPLAY_ORDER : []).map((kind, index) => (
                <Choice
                  key={kind}
                  ref={kind === chosenMode ? chosenRef : undefined}
                  name={MODE_TITLES[kind]}
                  label={describeReplicationMode(kind, cluster)}
                  digit={index + 1}
                  isChosen={kind === chosenMode}
                  onChoose={() => choose(kind)}
                >
                  <ModeDots cluster={{ ...cluster, mode: kind }} />
                </Choice>
              ))}
              <ShardedChoice
                ref={shards === undefined && listsModes ? undefined : chosenRef}
                name="Sharded cluster"
                label={describeShards(shards)}
                digit={listsModes ? MODE_DISPLAY_ORDER.length + 1 : undefined}
                isChosen={shards !== undefined}
                onChoose={chooseShards}
              >
                <ShardsIcon width={dotsWidth(cluster)} />
              </ShardedChoice>
              {isPuzzle ? null : (
                <Choice
                  ref={hasStandIns ? chosenRef : undefined}
                  name="Stand-ins for a sloppy quorum"
                  label={`Leaderless, with ${plural(hasStandIns ? cluster.replicaCount : 3, "replica")} and ${plural(cluster.standIns ?? 2, "stand-in")}.`}
                  isChosen={hasStandIns}
                  onChoose={chooseStandIns}
                >
                  <CircleDashed width={dotsWidth(cluster)} height={20} aria-hidden="true" />
                </Choice>
              )}
              {offersRegions ? <RegionChoices cluster={cluster} onClose={() => onOpen(false)} /> : null}
            </ul>
            {shards === undefined ? null : (
              <div className="mode-shards row wrap pad-y-2 pad-x-2">
                <span aria-hidden="true">In each shard</span>
                <ModeSelector label="In each shard" cluster={cluster} />
              </div>
            )}
            {isPuzzle ? null : (
              <div className="mode-shards row wrap pad-y-2 pad-x-2">
                {hasLeader(cluster) ? (
                  <>
                    <span aria-hidden="true">Failover</span>
                    <SegmentedControl
                      label="Failover"
                      value={hasController(cluster) ? "controller" : "election"}
                      choices={FAILOVERS}
                      onChoose={(failover) => void chooseFailover(services, failover)}
                    />
                  </>
                ) : null}
                <Button aria-haspopup="dialog" onClick={() => runAction("cluster")}>
                  Describe your cluster…
                </Button>
              </div>
            )}
            {shards === undefined ? null : <ShardOptions shards={shards} />}
            <div className="mode-links row wrap pad-y-2 pad-x-2">
              <LinkButton onPress={() => runAction("settings")}>Settings</LinkButton>
              {canCompare ? <LinkButton onPress={() => runAction("view-compare")}>Compare modes</LinkButton> : null}
              <LinkButton onPress={() => runAction("databases")}>Equivalent database settings</LinkButton>
              <LinkButton onPress={() => runAction("worth")}>Benefit of sharding</LinkButton>
            </div>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
