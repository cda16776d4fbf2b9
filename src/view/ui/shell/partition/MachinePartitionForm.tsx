/** The form that partitions a sharded cluster's machines, and previews which side can still write to each shard. */

import { type ReactNode, useState } from "react";
import { type Address, CONTROLLER, isClient, nameOf } from "../../../../base/ids.ts";
import { type MachineId, machineName, shardName, sideToJoin } from "../../../../model/protocol/shards/shards.ts";
import { isOrAre } from "../../../narration/storyPhrases.ts";
import { formatList } from "../../../store/format.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { summarizeController, supposeShardedController } from "../../../store/shards/shardedController.ts";
import { findPartitionSides, withAttachedClients } from "../../../store/shards/shardedSelectors.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { PartitionFormLayout, type PartitionFormProps } from "./PartitionFormLayout.tsx";
import { findWritableShards } from "./partitionOutlook.ts";
import { listControllerParts } from "./partitionSides.ts";

const QUORUM_WORDING = {
  none: "no write quorum for any shard",
  some: "a write quorum for",
  neither: "Neither side has a write quorum for",
};
const CONTROLLER_WORDING: typeof QUORUM_WORDING = {
  none: "no shard accepts writes",
  some: "a working leader for",
  neither: "Neither side accepts writes for",
};

interface MachinePreset {
  readonly name: string;
  readonly machines: readonly MachineId[];
}

function listPresets(ids: readonly MachineId[]): readonly MachinePreset[] {
  const [first] = ids;
  if (first === undefined || ids.length < 2) return [];
  const firstHalf = ids.slice(0, Math.floor(ids.length / 2));
  return [
    { name: `${machineName(first)} alone`, machines: [first] },
    ...(firstHalf.length > 1 ? [{ name: "Halves", machines: firstHalf }] : []),
  ];
}

export function MachinePartitionForm(props: PartitionFormProps): ReactNode {
  const sharded = useViewState((state) => state.sharded);
  const cluster = useViewState((state) => state.config?.cluster);
  const clients = useViewState((state) => state.clients);
  const isPuzzle = useViewState(isPuzzleOpen);
  const [chosenMachines, setOff] = useState<readonly MachineId[]>();
  const controller = sharded && summarizeController(sharded);
  const parts = listControllerParts(controller);
  const [chosenParts, setPartsOff] = useState<readonly Address[]>();
  if (sharded === undefined || cluster === undefined) return null;
  const ids = sharded.machines.map(({ id }) => id);
  // In a puzzle, a preset might be the solution.
  const presets = isPuzzle ? [] : listPresets(ids);
  const suggestedIds =
    sharded.disconnectedLinks.length > 0 ? findPartitionSides(sharded).slice(1).flat() : (presets[0]?.machines ?? []);
  // The cluster can change while the form is open.
  const isolatedIds = (chosenMachines ?? suggestedIds).filter((id) => ids.includes(id));
  const isolatedParts = chosenParts ?? (controller?.fault === "isolated" ? parts : []);
  const rest = ids.filter((id) => !isolatedIds.includes(id));
  const withParts = (side: readonly MachineId[]): readonly Address[] => [
    ...side,
    ...parts.filter((part) => isolatedParts.includes(part) === (side === isolatedIds)),
  ];
  const sides = [isolatedIds, rest].filter((side) => withParts(side).length > 0);
  const controllerAfter = summarizeController(supposeShardedController(sharded, { groups: sides.map(withParts) }));
  const controllerAddress = controllerAfter?.group === undefined ? CONTROLLER : controllerAfter.group.leader;
  const controllerSide = sides.find((side) => withParts(side).some((address) => address === controllerAddress));
  const controllerOn = (side: readonly MachineId[]): readonly Address[] =>
    side === controllerSide ? [CONTROLLER] : [];
  const findWritable = (side: readonly MachineId[]) => findWritableShards(cluster, sharded.shards, withParts(side));
  const wording = controller === undefined ? QUORUM_WORDING : CONTROLLER_WORDING;
  const clientIds = clients.map(({ clientId }) => clientId);
  const joinedNames = formatList(sideToJoin(sides, ids).map(machineName));
  const isUp = (id: MachineId) => sharded.machines.some((machine) => machine.id === id && machine.isUp);
  const describeSide = (machines: readonly MachineId[]) => {
    if (machines.length === 0)
      return machines === controllerSide
        ? "The controller reaches no machine, so no shard can fail over."
        : "The isolated members of the controller have no majority.";
    const [running, stopped] = [machines.filter(isUp), machines.filter((id) => !isUp(id))];
    const shards = findWritable(machines);
    const quorumText = shards.length === 0 ? wording.none : `${wording.some} ${formatList(shards)}`;
    const lacksClients = shards.length > 0 && !withAttachedClients(machines, clientIds, sharded).some(isClient);
    return [
      ...(running.length > 0
        ? [
            `On ${formatList(running.map(machineName))}${machines === controllerSide ? ", with the controller" : ""}: ${quorumText}${lacksClients ? ", but no client" : ""}.`,
          ]
        : []),
      ...(stopped.length > 0 ? [`${formatList(stopped.map(machineName))} ${isOrAre(stopped)} down.`] : []),
    ].join(" ");
  };
  const writableShards = sides.flatMap(findWritable);
  const splitShards = writableShards.filter((name, index) => writableShards.indexOf(name) < index);
  const split = sharded.shards.map((_, shard) => shardName(shard)).filter((name) => !writableShards.includes(name));
  const disconnectedLinks = [...isolatedIds, ...controllerOn(isolatedIds)].flatMap((from) =>
    [...rest, ...controllerOn(rest)].map((to) => ({ from, to })),
  );
  // The grid marks the side without the controller, or else the smaller side, as isolated. That may not be the
  // selected side. Existing partitions can change the sides.
  const [largest = []] = findPartitionSides({ machines: sharded.machines, disconnectedLinks });
  const markedIds = sharded.disconnectedLinks.length > 0 ? [] : rest.filter((id) => isUp(id) && !largest.includes(id));
  const forecast = [
    ...sides.map(describeSide),
    ...(split.length > 0 ? [`${wording.neither} ${formatList(split)}.`] : []),
    ...(splitShards.length > 0 && controller
      ? [`With a leader on each side, ${formatList(splitShards)} can lose acknowledged writes.`]
      : []),
    ...(controller && controller.status !== "up" ? [`The controller is ${controller.status}.`] : []),
    ...(controllerAfter?.fault === "noMajority" ? ["Neither side has a majority of the controller’s members."] : []),
    ...(controller ? ["This is the outcome once all timeouts have run out."] : []),
    ...(markedIds.length > 0 ? [`The overview will show ${formatList(markedIds.map(machineName))} as isolated.`] : []),
    `New machines will join the same side as ${joinedNames}.`,
  ];
  return (
    <PartitionFormLayout
      {...props}
      groups={sides.map((side) => [
        ...withAttachedClients(side, clientIds, sharded),
        ...withParts(side).slice(side.length),
      ])}
      forecast={forecast}
    >
      {presets.length === 0 ? null : (
        <fieldset className="buttons">
          <legend className="sr-only">Presets</legend>
          {presets.map(({ name, machines }) => (
            <Button
              key={name}
              className="inverts"
              aria-pressed={
                isolatedParts.length === 0 &&
                machines.length === isolatedIds.length &&
                machines.every((id) => isolatedIds.includes(id))
              }
              onClick={() => {
                setOff(machines);
                setPartsOff([]);
              }}
            >
              {name}
            </Button>
          ))}
        </fieldset>
      )}
      <p className="muted">Choose the machines to separate from the rest. Their local clients go with them.</p>
      <fieldset className="flex gap-4 wrap">
        <legend className="sr-only">Machines to isolate</legend>
        {ids.map((id) => (
          <label key={id} className="row tap-target">
            <input
              type="checkbox"
              checked={isolatedIds.includes(id)}
              onChange={({ target }) =>
                setOff(target.checked ? [...isolatedIds, id] : isolatedIds.filter((replica) => replica !== id))
              }
            />
            {machineName(id)}
          </label>
        ))}
        {parts.map((part) => (
          <label key={part} className="row tap-target">
            <input
              type="checkbox"
              checked={isolatedParts.includes(part)}
              onChange={({ target }) =>
                setPartsOff(
                  target.checked ? [...isolatedParts, part] : isolatedParts.filter((address) => address !== part),
                )
              }
            />
            {nameOf(part)}
          </label>
        ))}
      </fieldset>
    </PartitionFormLayout>
  );
}
