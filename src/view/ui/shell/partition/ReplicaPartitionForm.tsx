import { type ReactNode, useState } from "react";
import { type Address, CONTROLLER, isReplica } from "../../../../base/ids.ts";
import { listOwnMembers } from "../../../../model/protocol/controller/controllerMembers.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatStageNames } from "../../../narration/storyPhrases.ts";
import { findMemberRole } from "../../../store/controller/controllerStatusText.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { isVotingMember } from "../../../store/membership/membershipView.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { describeControlledSide } from "./controllerOutlook.ts";
import { PartitionFormLayout, type PartitionFormProps } from "./PartitionFormLayout.tsx";
import { describePartitionSide } from "./partitionOutlook.ts";
import {
  buildPartitionPresets,
  buildRegionPresets,
  DEFAULT_PRESET_ID,
  fitSidesToMembers,
  getAvailableSides,
  groupsToSides,
  isSameSides,
  listControllerParts,
  listParticipantAddresses,
  moveClientsWithReplicas,
  type Participants,
  type PartitionPreset,
  type Side,
  type Sides,
  STAND_INS_PRESET_ID,
  sidesToGroups,
} from "./partitionSides.ts";

/**
 * Starts from the current partition, or else isolates one replica (preferably the leader) with its clients. In a puzzle
 * that might be the solution, so everyone starts on the same side.
 * A chosen preset is kept by its id, so that it follows the leader while the run goes on.
 */
function useSides(
  members: Participants,
  presets: readonly PartitionPreset[],
  isPuzzle: boolean,
): readonly [sides: Sides, presetId: string | undefined, choose: (choice: Sides | string) => void] {
  const groups = useViewState((state) => state.groups);
  const [choice, setChoice] = useState<Sides | string>();
  const findSides = (presetId: string | undefined): Sides | undefined =>
    presets.find(({ id }) => id === presetId)?.sides;
  const suggestedSides =
    groups.length > 0 || isPuzzle ? undefined : (findSides(STAND_INS_PRESET_ID) ?? findSides(DEFAULT_PRESET_ID));
  const sides =
    typeof choice === "object"
      ? fitSidesToMembers(choice, members)
      : (findSides(choice) ?? suggestedSides ?? groupsToSides(groups, members));
  // In a small cluster, several presets have the same sides.
  const matching = presets.filter((preset) => isSameSides(preset.sides, sides)).map(({ id }) => id);
  return [sides, matching.find((id) => id === (choice ?? DEFAULT_PRESET_ID)) ?? matching[0], setChoice];
}

interface RowProps {
  readonly address: Address;
  readonly detail: string;
  readonly side: Side;
  readonly sides: readonly Side[];
  readonly onChoose: (side: Side) => void;
}

function Row({ address, detail, side, sides, onChoose }: RowProps) {
  const name = formatStageNames([address]);
  return (
    <tr>
      <th scope="row">
        {name} <span className="faint regular">{detail}</span>
      </th>
      {sides.map((choice) => (
        <td key={choice}>
          <label className="place-centre stack gap-0 pad-x-3 tap-target">
            <input
              type="radio"
              name={`side-${name}`}
              checked={side === choice}
              onChange={() => onChoose(choice)}
              aria-label={`${name} on side ${choice}`}
            />
          </label>
        </td>
      ))}
    </tr>
  );
}

function describeMember(address: Address, { replicas, clients, controller, metadataLeader }: Participants): string {
  if (address === CONTROLLER) return controller?.status ?? "";
  const ownMember = listOwnMembers(controller?.group).find((member) => member.address === address);
  if (ownMember !== undefined) return ownMember.status;
  const client = clients.find(({ clientId }) => clientId === address);
  if (client !== undefined) return `near ${displayName(client.homeReplica)}`;
  const replica = replicas.find(({ replicaId }) => replicaId === address);
  if (replica?.membership === "removed") return "removed";
  if (replica === undefined || !replica.alive) return "down";
  if (!isVotingMember(replica)) return replica.membership === "standIn" ? "stand-in" : "learner";
  if (replica.role === "peer") return address === metadataLeader ? "leads the metadata" : "";
  return replica.role === "preCandidate" ? "candidate" : replica.role;
}

interface SideTableProps {
  readonly members: Participants;
  readonly sides: Sides;
  readonly onChange: (sides: Sides) => void;
}

function SideTable({ members, sides, onChange }: SideTableProps) {
  const availableSides = getAvailableSides(
    sides,
    members.replicas.length + listControllerParts(members.controller).length,
  );
  return (
    <table className="data-table full-width">
      <caption className="sr-only">The side of each replica and client</caption>
      <thead>
        <tr>
          <th scope="col">{members.controller ? "Participant" : "Replica or client"}</th>
          {availableSides.map((side) => (
            <th key={side} scope="col" className="text-centre">
              {side}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {listParticipantAddresses(members).map((address) => (
          <Row
            key={address}
            address={address}
            detail={[
              describeMember(address, members),
              ...(isReplica(address) && findMemberRole(members.controller?.group, address)
                ? ["controller member"]
                : []),
            ].join(", ")}
            side={sides.get(address) ?? "A"}
            sides={availableSides}
            onChoose={(side) => onChange(new Map([...sides, [address, side]]))}
          />
        ))}
      </tbody>
    </table>
  );
}

/** Lets the user assign each replica and client to a side of a partition, and previews what each side could do. */
export function ReplicaPartitionForm(props: PartitionFormProps): ReactNode {
  const replicas = useViewState((state) => state.replicas);
  const clients = useViewState((state) => state.clients);
  const controller = useViewState((state) => state.controller);
  const metadataLeader = useViewState((state) => state.metadata?.group.leader);
  const members = { replicas, clients, controller, metadataLeader };
  const cluster = useViewState((state) => state.config?.cluster);
  const isPuzzle = useViewState(isPuzzleOpen);
  const hasStage = useViewState(({ view }) => view === "stage");
  const presets = [
    ...buildRegionPresets(members, cluster?.regions ?? [], cluster?.controller?.region),
    ...buildPartitionPresets(members),
  ];
  const [sides, presetId, setSides] = useSides(members, presets, isPuzzle);
  // Puzzles have no presets, so clients follow their replica, as they do when a partition is drawn on the stage.
  const choose = (next: Sides) => setSides(isPuzzle ? moveClientsWithReplicas(sides, next, members) : next);
  const groups = sidesToGroups(sides);
  return (
    <PartitionFormLayout
      {...props}
      groups={groups}
      forecast={
        cluster === undefined || isPuzzle
          ? []
          : groups.map((group) =>
              controller
                ? describeControlledSide(group, groups, cluster, replicas, controller)
                : describePartitionSide(group, cluster, replicas),
            )
      }
    >
      {isPuzzle ? null : (
        <fieldset className="buttons">
          <legend className="sr-only">Presets</legend>
          {presets.map((preset) => (
            <Button
              key={preset.id}
              className="inverts"
              aria-pressed={preset.id === presetId}
              onClick={() => setSides(preset.id)}
            >
              {preset.name}
            </Button>
          ))}
        </fieldset>
      )}
      {hasStage ? <p className="muted">You can also partition the cluster by dragging a line across it.</p> : null}
      <details open={isPuzzle}>
        <summary className="tap-target">Choose each side</summary>
        <p className="muted small">
          No messages pass between sides until you heal the network.
          {controller?.group && 2 * controller.group.majoritySize > controller.group.members.length
            ? " The controller works only where a majority of its members is."
            : ""}
        </p>
        <div className="overflow-auto relative">
          <SideTable members={members} sides={sides} onChange={choose} />
        </div>
      </details>
    </PartitionFormLayout>
  );
}
