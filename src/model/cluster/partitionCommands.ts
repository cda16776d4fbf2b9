/** Applies commands that partition or heal the network, between replicas or between a sharded cluster's machines. */
import type { Micros } from "../../base/units.ts";
import { endDisconnection, heal, isolate, type Network, partition, setLinkDisconnected } from "../network/network.ts";
import type { Command, FaultIds } from "../protocol/commands.ts";

interface PartitionContext {
  readonly network: Network;
  readonly now: Micros;
}

/** Applies `command` to the network if it disconnects or reconnects links. */
export function applyPartitionCommand(
  { network, now }: PartitionContext,
  command: Command,
  { starts, ends }: FaultIds,
): void {
  const { kind } = command;
  if (kind === "partition") partition(network, command.groups, now, starts);
  else if (kind === "isolate") isolate(network, command.replicaId, now, starts);
  else if (kind === "cut") setLinkDisconnected(network, command.from, command.to, true, starts);
  else if ((kind === "heal" || kind === "restore") && ends !== undefined) endDisconnection(network, ends);
  else if (kind === "heal") heal(network);
  else if (kind === "restore") setLinkDisconnected(network, command.from, command.to, false);
}
