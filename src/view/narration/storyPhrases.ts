/** Phrases shared by all stories. */

import { type Address, type ClientId, isClient, type ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config/config.ts";
import { metadataOf, replicasToAcknowledge } from "../../model/protocol/config/effectiveConfig.ts";
import { countRequiredReplicas } from "../../model/protocol/replication/quorumSizes.ts";
import { displayName } from "../names/shownNames.ts";
import { formatCount, formatList, formatNames, spellCount, truncateName } from "../store/format.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runState.ts";
import type { Story } from "./storyTypes.ts";

/** A story falls back to a shorter headline beyond this length. */
export const MAX_HEADLINE_CHARS = 60;
export const MAX_REASON_CHARS = 110;
const MAX_NAME_CHARS = 24;

/** The paragraph under the headline. The reason comes first, because its pronouns may refer to the headline. */
export function formatStoryText({ reason, outcome }: Story): string {
  return outcome === undefined ? reason : `${reason} ${outcome}`;
}

/** A number as a word up to nine, then in digits: "two", "nine", "12". */
export function spellNumber(value: number): string {
  return spellCount(value).toLowerCase();
}

/** A number in words with its noun: "one shard", "two shards". */
export function spellQuantity(value: number, singular: string, pluralForm = `${singular}s`): string {
  return `${spellNumber(value)} ${value === 1 ? singular : pluralForm}`;
}

export function formatReplicaCount(value: number): string {
  return spellQuantity(value, "replica");
}

/** Formats a number of writes. Pass `"acknowledged"` to include that word. */
export function formatWriteCount(value: number, adjective: "acknowledged" | "" = ""): string {
  return `${formatCount(value)}${adjective === "" ? "" : ` ${adjective}`} ${value === 1 ? "write" : "writes"}`;
}

/** The names of replicas as a list: "r1, r2 and r3". */
export function formatReplicaNames(replicas: readonly ReplicaSummary[]): string {
  return formatNames(replicas.map(({ replicaId }) => replicaId));
}

/** The verb for a list of things: "is" for one, else "are". */
export function isOrAre({ length }: readonly unknown[]): string {
  return length === 1 ? "is" : "are";
}

/** Returns one clause for each non-empty group of replicas, such as "r2 is down". */
export function describeReplicaStates(...groups: readonly (readonly [readonly ReplicaSummary[], string])[]): string[] {
  return groups.flatMap(([replicas, stateText]) =>
    replicas.length === 0 ? [] : [`${formatReplicaNames(replicas)} ${isOrAre(replicas)} ${stateText}`],
  );
}

/** The verb for a list of things: "has" for one, else "have". */
export function hasOrHave({ length }: readonly unknown[]): string {
  return length === 1 ? "has" : "have";
}

type ClientRefs = readonly Pick<ClientSummary, "clientId">[];

/** A client's display name, such as "client c1". */
export function formatClientName(client: ClientId): string {
  return `client ${displayName(client)}`;
}

/** Lists replicas and clients by the names that they have on the stage. */
export function formatStageNames(addresses: readonly Address[]): string {
  return formatList(addresses.map((address) => (isClient(address) ? formatClientName(address) : displayName(address))));
}

/** Refers to clients by the replicas that they are attached to. */
export function formatClientsByReplica(selectedClients: ClientRefs, clients: readonly ClientSummary[]): string {
  const ids = selectedClients.map(({ clientId }) => clientId);
  const homes = clients.filter(({ clientId }) => ids.includes(clientId)).map(({ homeReplica }) => homeReplica);
  const homeNames = [...new Set(homes)].sort((a, b) => a - b).map((home) => `${displayName(home)}'s`);
  return `${formatList(homeNames)} ${homes.length === 1 ? "client" : "clients"}`;
}

/** Describes clients that are waiting to time out on an unreachable replica. */
export function describeWaitingClients(selectedClients: ClientRefs, clients: readonly ClientSummary[]): string {
  return `${formatClientsByReplica(selectedClients, clients)} will time out and then try another replica.`;
}

/** The name of a product in quotes, shortened to fit into a sentence. */
export function quoteProductName(name: string): string {
  return `“${truncateName(name, MAX_NAME_CHARS)}”`;
}

/** The first sentence that is short enough for a story, or else the last one. */
export function pickFittingHeadline(...sentences: readonly [string, ...string[]]): string {
  return sentences.find(({ length }) => length <= MAX_HEADLINE_CHARS) ?? sentences.at(-1) ?? sentences[0];
}

/** True if a write is acknowledged before a second replica has it. */
export function acknowledgesAtOnce(config: ClusterConfig): boolean {
  return config.replicaCount > 1 && replicasToAcknowledge(config) === 1;
}

/** Returns a replica's clients, or else the first client, so that isolating the replica always affects some client. */
export function getClientsToIsolate(replicaId: ReplicaId, clients: readonly ClientSummary[]): readonly ClientSummary[] {
  const homeClients = clients.filter(({ homeReplica }) => homeReplica === replicaId);
  return homeClients.length > 0 ? homeClients : clients.slice(0, 1);
}

/** "the stand-in r4" or "the stand-ins r4 and r5". */
export function nameStandIns(ids: readonly Address[]): string {
  return `the stand-in${ids.length === 1 ? "" : "s"} ${formatNames(ids)}`;
}

/** A sentence such as "Quorum: 3 of 4." */
export function describeRequiredReplicas(config: ClusterConfig, voters: number): string {
  const voterCount = metadataOf(config)?.voters ?? voters;
  if (voterCount < voters) return `Metadata voters: ${voterCount} of ${voters}.`;
  const label = metadataOf(config) === undefined ? "Quorum" : "Nodes needed";
  return voters === 1
    ? "One replica holds all the data."
    : `${label}: ${countRequiredReplicas(config, voters)} of ${voters}.`;
}

/** Says how many replicas may fail: "tolerates no failures", "tolerates one failure". */
export function describeTolerableFailures(tolerableFailures: number): string {
  return `tolerates ${spellQuantity(tolerableFailures, "failure")}`;
}
