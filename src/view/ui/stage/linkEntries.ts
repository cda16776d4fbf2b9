/** Menu entries for a link, and for a client with its link. */
import { type Address, type ClientId, nameOf } from "../../../base/ids.ts";
import { keptWords } from "../../../model/protocol/commands.ts";
import { type LinkQuality, type NetworkConfig, ownQuality, qualityBetween } from "../../../model/protocol/config.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { slowed } from "../../layout/linkQuality.ts";
import { questionOf, suggestionsFor } from "../../page/questions.ts";
import type { ViewState } from "../../store/viewStore.ts";
import {
  bothDirections,
  cutDirections,
  healingEntries,
  type MenuEntry,
  type MenuGroup,
  ordering,
} from "./menuEntry.ts";
import { linkMessageEntries } from "./messageEntries.ts";

/** Factor for the latency of a "slow" link, and share of messages that a "lossy" link loses. */
const SLOW_FACTOR = 5;
const LOSSY_SHARE = 0.2;

/** The menu entries for the link between two replicas, or between a client and a replica. */
export function linkEntries(
  from: Address,
  to: Address,
  state: ViewState,
  frame: Frame | undefined,
): readonly MenuGroup[] {
  const network = state.config?.network;
  const quality = network === undefined ? [] : qualityEntries(from, to, network);
  return [cutEntries(from, to, state), quality, linkMessageEntries(from, to, frame), ...healingEntries(state)].filter(
    (group) => group.length > 0,
  );
}

/** Both directions of a link, each as a pair of sender and receiver. */
function directions(from: Address, to: Address) {
  return [
    [from, to],
    [to, from],
  ] as const;
}

function cutEntries(from: Address, to: Address, state: ViewState): MenuGroup {
  const cut = cutDirections(from, to, state);
  if (cut.length === 2) return [ordering("restore", "Restore", ...bothDirections("restore", from, to))];
  const single = directions(from, to).map(([a, b]) =>
    cut.includes(a)
      ? ordering(`restore-${a}`, `Restore ${nameOf(a)} → ${nameOf(b)}`, { kind: "restore", from: a, to: b })
      : ordering(`cut-${a}`, `Cut ${nameOf(a)} → ${nameOf(b)}`, { kind: "cut", from: a, to: b }),
  );
  return cut.length === 1
    ? single
    : [...single, ordering("cutBoth", "Cut both ways", ...bothDirections("cut", from, to))];
}

function qualityEntries(from: Address, to: Address, network: NetworkConfig): MenuGroup {
  const ends = directions(from, to);
  const changing = (id: string, name: string, change: (now: LinkQuality) => LinkQuality | undefined) =>
    ordering(
      id,
      name,
      ...ends.map(
        ([a, b]) => ({ kind: "setLink", from: a, to: b, quality: change(qualityBetween(network, a, b)) }) as const,
      ),
    );
  const { latency } = slowed(network.quality, SLOW_FACTOR);
  const tuning: MenuEntry = {
    id: "tune",
    name: "Latency, loss, bandwidth…",
    choices: ends.map(([a, b]) => ({
      id: `tune-${a}`,
      name: `${nameOf(a)} → ${nameOf(b)}`,
      perform: ({ store }) => store.getState().tuneLink(a, b),
    })),
  };
  const isOwn = ends.some(([a, b]) => ownQuality(network, a, b) !== undefined);
  return [
    changing("slow", `Make slow ×${SLOW_FACTOR}`, (now) => ({ ...now, latency })),
    changing("lossy", `Lose ${LOSSY_SHARE * 100} %`, (now) => ({ ...now, loss: LOSSY_SHARE })),
    tuning,
    ...(isOwn ? [changing("asNetwork", "As the network", () => undefined)] : []),
  ];
}

/** The menu entries for a client: its writes and searches, and the link to its replica. */
export function clientEntries(clientId: ClientId, state: ViewState): readonly MenuGroup[] {
  const home = state.clients.find((client) => client.clientId === clientId)?.home;
  const writing: MenuEntry = {
    id: "write",
    name: "Write…",
    perform: ({ store }) => {
      store.getState().select({ kind: "client", clientId });
      store.getState().setPanel("write");
    },
  };
  const links: MenuEntry[] = [];
  if (home !== undefined) {
    const kind = cutDirections(clientId, home, state).length > 0 ? "restore" : "cut";
    links.push(
      ordering(
        kind,
        `${kind === "cut" ? "Cut" : "Restore"} link to ${nameOf(home)}`,
        ...bothDirections(kind, clientId, home),
      ),
      {
        id: "tune",
        name: `Latency, loss to ${nameOf(home)}…`,
        perform: ({ store }) => store.getState().tuneLink(clientId, home),
      },
    );
  }
  return [[writing, ...searchEntries(clientId, state)], links, ...healingEntries(state)].filter(
    (group) => group.length > 0,
  );
}

/**
 * The entry that lets the client search within the run, by the read policy. The page compares the answer with the
 * newest acknowledged versions.
 */
function searchEntries(client: ClientId, { question, config }: ViewState): MenuGroup {
  if (config === undefined) return [];
  const { workload } = config;
  const asked =
    question.vector === undefined ? questionOf(workload, suggestionsFor(workload.dataset)[0] ?? "") : question;
  const { vector: values, text, label } = asked;
  return values === undefined
    ? []
    : [ordering("search", `Search: ${label}`, { kind: "search", client, values, k: workload.k, ...keptWords(text) })];
}
