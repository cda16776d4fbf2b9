/** Derives a link's faults from the network settings and partitions, and chooses its line style and label. */

import { formatDuration } from "../../../base/formatTime.ts";
import { type Address, isClient } from "../../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, ZERO } from "../../../base/units.ts";
import { type LinkQuality, linkQualityOverride, type NetworkConfig } from "../../../model/protocol/config/config.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { longestLatency, meanLatency, scaledLatency } from "../../../model/protocol/network/latency.ts";
import { partitionGroupIndex } from "../faults/partitionGroups.ts";

interface DirectionState {
  /** Whether this direction is disconnected by a link fault rather than a partition. */
  readonly isDisconnected: boolean;
  /** Mean latency divided by the usual latency of the network. */
  readonly slowness: number;
  readonly latency: Micros;
  /** The share of lost messages if it is higher than the network's usual one, otherwise 0. */
  readonly lossRate: number;
}

/** The state of a link in both directions; `forward` is from its first end to its second. */
export interface LinkState {
  readonly forward: DirectionState;
  readonly backward: DirectionState;
  readonly isPartitioned: boolean;
}

type LinkStyle = "healthy" | "slow" | "lossy" | "cutForth" | "cutBack" | "cutBoth" | "walled";

/**
 * `gap` is the normal round trip between the endpoints' regions, which does not count as slow. `extraLatency` is the latency
 * added by a distant endpoint.
 */
export function linkState(
  frame: Pick<Frame, "config" | "groups">,
  isDisconnected: (from: Address, to: Address) => boolean,
  from: Address,
  to: Address,
  gap?: Micros,
  extraLatency?: Micros,
): LinkState {
  const isPartitioned =
    frame.groups.length > 0 && partitionGroupIndex(frame.groups, from) !== partitionGroupIndex(frame.groups, to);
  const state = (a: Address, b: Address): DirectionState => ({
    isDisconnected: !isPartitioned && isDisconnected(a, b),
    ...deviationFromDefault(frame.config.network, a, b, gap, extraLatency),
  });
  return { forward: state(from, to), backward: state(to, from), isPartitioned };
}

/** The mean latency of a link. If the mean is infinite, it is a latency that 999 of 1,000 messages do not exceed. */
function defaultLatency({ latency }: LinkQuality): Micros {
  const mean = meanLatency(latency);
  return Number.isFinite(mean) ? micros(mean) : longestLatency(latency);
}

function deviationFromDefault(
  network: NetworkConfig,
  from: Address,
  to: Address,
  gap?: Micros,
  extraLatency = ZERO,
): Omit<DirectionState, "isDisconnected"> {
  const override = linkQualityOverride(network, from, to);
  const usualLatency = gap === undefined ? defaultLatency(network.quality) : micros(gap / 2);
  if (override === undefined && extraLatency === 0) return { slowness: 1, latency: usualLatency, lossRate: 0 };
  const { loss } = override ?? network.quality;
  const latency = addTime(override === undefined ? usualLatency : defaultLatency(override), extraLatency);
  const slowness = usualLatency > 0 ? latency / usualLatency : 1;
  return { slowness, latency, lossRate: loss > network.quality.loss ? loss : 0 };
}

export function withScaledLatency(quality: LinkQuality, factor: number): LinkQuality {
  return { ...quality, latency: scaledLatency(quality.latency, factor) };
}

/** Disconnection takes precedence over packet loss, and packet loss over delay. */
export function linkStyle(state: LinkState): LinkStyle {
  if (state.isPartitioned) return "walled";
  if (state.forward.isDisconnected && state.backward.isDisconnected) return "cutBoth";
  if (state.forward.isDisconnected) return "cutForth";
  if (state.backward.isDisconnected) return "cutBack";
  if (worstLoss(state) > 0) return "lossy";
  return isSlow(state) ? "slow" : "healthy";
}

function worstLoss(state: LinkState): number {
  return Math.max(state.forward.lossRate, state.backward.lossRate);
}

function worstSlowness(state: LinkState): number {
  return Math.max(state.forward.slowness, state.backward.slowness);
}

function isSlow(state: LinkState): boolean {
  return worstSlowness(state) >= 1.05;
}

interface LinkWithState {
  readonly from: Address;
  readonly state: LinkState;
  /** Present if an end is far away. */
  readonly showsLatency?: boolean;
}

/**
 * Returns a predicate for slow links that should be drawn solid instead of dotted. A distant replica's links show
 * latency by their length. Next to them, dots would make the fastest link between replicas look like the worst.
 */
export function createSolidLinkTest(links: readonly LinkWithState[]): (link: LinkWithState) => boolean {
  if (links.every(({ showsLatency }) => showsLatency === undefined)) return () => false;
  const minLatency = Math.min(...links.flatMap(({ from, state }) => (isClient(from) ? [] : maxLatency(state))));
  return ({ from, state, showsLatency }) =>
    showsLatency !== undefined || (!isClient(from) && maxLatency(state) === minLatency);
}

function maxLatency({ forward, backward }: LinkState): Micros {
  return maxTime(forward.latency, backward.latency);
}

/** The mean latency of the slower direction, such as "62 ms". */
function formatMaxLatency(state: LinkState): string {
  return formatDuration(maxLatency(state));
}

/** The label of a link: its latency ("62 ms"), its losses ("20%"), both, or nothing. */
export function linkLabel(state: LinkState): string {
  const slow = isSlow(state) ? formatMaxLatency(state) : "";
  const lossText = worstLoss(state) > 0 ? `${round1(worstLoss(state) * 100)}%` : "";
  return [slow, lossText].filter((part) => part !== "").join(", ");
}

/** The state of a link in words, for screen readers. The labels name the senders of the two directions. */
export function describeLinkState(state: LinkState, forwardLabel: string, backwardLabel: string): string {
  const phrases: string[] = [];
  if (state.isPartitioned) phrases.push("blocked by the partition");
  else if (state.forward.isDisconnected && state.backward.isDisconnected) phrases.push("disconnected");
  else if (state.forward.isDisconnected) phrases.push(`blocked from ${forwardLabel}`);
  else if (state.backward.isDisconnected) phrases.push(`blocked from ${backwardLabel}`);
  if (isSlow(state)) phrases.push(`slow, ${formatMaxLatency(state)} one way`);
  if (worstLoss(state) > 0) phrases.push(`${round1(worstLoss(state) * 100)}% packet loss`);
  return phrases.length === 0 ? "healthy" : phrases.join(", ");
}

/** The SVG dash pattern of a link: dots are further apart on slower ones, and gaps are longer with more losses. */
export function linkDashes(state: LinkState): string {
  const style = linkStyle(state);
  if (style === "slow") return `1.5 ${Math.min(14, 2 + worstSlowness(state) * 1.2).toFixed(1)}`;
  if (style === "lossy") return `${(24 * (1 - worstLoss(state))).toFixed(1)} ${(4 + 24 * worstLoss(state)).toFixed(1)}`;
  return "";
}

function round1(value: number): string {
  return String(Math.round(value * 10) / 10);
}
