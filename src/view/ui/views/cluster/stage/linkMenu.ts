/** Menu entries for a link, and for a client with its link. */

import type { Address, ClientId } from "../../../../../base/ids.ts";
import { searchTextField } from "../../../../../model/protocol/commands.ts";
import {
  type LinkQuality,
  linkQualityOverride,
  type NetworkConfig,
  qualityBetween,
} from "../../../../../model/protocol/config/config.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { readChosenItem } from "../../../../controllers/following/itemRequests.ts";
import { previewClient } from "../../../../controllers/search/search.ts";
import { createTextQuery, getExampleQueries } from "../../../../controllers/search/searchQueries.ts";
import type { AppServices } from "../../../../controllers/services.ts";
import { withScaledLatency } from "../../../../layout/network/linkState.ts";
import { displayName } from "../../../../names/shownNames.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import {
  blockedSenders,
  commandMenuEntry,
  healMenuEntries,
  type MenuEntry,
  type MenuGroup,
  panelEntries,
  twoWayLinkCommands,
} from "./menuEntry.ts";
import { linkMessageEntries } from "./messageMenu.ts";

/** Factor for the latency of a "slow" link, and share of messages that a "lossy" link loses. */
const SLOW_FACTOR = 5;
const LOSSY_SHARE = 0.2;

/** The menu entries for the link between two replicas, or between a client and a replica. */
export function buildLinkMenu(
  from: Address,
  to: Address,
  state: ViewState,
  frame: Frame | undefined,
): readonly MenuGroup[] {
  const network = state.config?.network;
  const quality = network === undefined ? [] : qualityEntries(from, to, network);
  return [
    disconnectEntries(from, to, state),
    quality,
    linkMessageEntries(from, to, frame),
    ...healMenuEntries(state),
  ].filter((group) => group.length > 0);
}

/** Both directions of a link, each as a pair of sender and receiver. */
function directions(from: Address, to: Address) {
  return [
    [from, to],
    [to, from],
  ] as const;
}

function disconnectEntries(from: Address, to: Address, state: ViewState): MenuGroup {
  const blocked = blockedSenders(from, to, state);
  if (blocked.length === 2)
    return [commandMenuEntry("restore", "Reconnect", ...twoWayLinkCommands("restore", from, to))];
  const single = directions(from, to).map(([a, b]) =>
    blocked.includes(a)
      ? commandMenuEntry(`restore-${a}`, `Reconnect ${displayName(a)} → ${displayName(b)}`, {
          kind: "restore",
          from: a,
          to: b,
        })
      : commandMenuEntry(`cut-${a}`, `Disconnect ${displayName(a)} → ${displayName(b)}`, {
          kind: "cut",
          from: a,
          to: b,
        }),
  );
  return blocked.length === 1
    ? single
    : [...single, commandMenuEntry("cutBoth", "Disconnect both directions", ...twoWayLinkCommands("cut", from, to))];
}

function qualityEntries(from: Address, to: Address, network: NetworkConfig): MenuGroup {
  const ends = directions(from, to);
  const changeEntry = (id: string, name: string, change: (quality: LinkQuality) => LinkQuality | undefined) =>
    commandMenuEntry(
      id,
      name,
      ...ends.map(
        ([a, b]) => ({ kind: "setLink", from: a, to: b, quality: change(qualityBetween(network, a, b)) }) as const,
      ),
    );
  const tuneEntry: MenuEntry = {
    id: "tune",
    name: "Link settings",
    choices: ends.map(([a, b]) => ({
      id: `tune-${a}`,
      name: `${displayName(a)} → ${displayName(b)}`,
      perform: ({ store }) => store.getState().openLinkSettings(a, b),
    })),
  };
  const isOwn = ends.some(([a, b]) => linkQualityOverride(network, a, b) !== undefined);
  return [
    changeEntry("slow", `Increase latency ${SLOW_FACTOR}×`, (quality) => withScaledLatency(quality, SLOW_FACTOR)),
    changeEntry("lossy", `Drop ${LOSSY_SHARE * 100}% of packets`, (quality) => ({ ...quality, loss: LOSSY_SHARE })),
    ...panelEntries(tuneEntry),
    ...(isOwn ? [changeEntry("asNetwork", "Reset to network defaults", () => undefined)] : []),
  ];
}

/** The menu entries for a client: its writes and searches, and the link to its replica. */
export function buildClientMenu(clientId: ClientId, state: ViewState): readonly MenuGroup[] {
  const home = state.clients.find((client) => client.clientId === clientId)?.homeReplica;
  const previewEntry: MenuEntry = {
    id: "preview",
    name: "Preview its search",
    perform: (services) => previewClient(services, clientId),
  };
  const openWritePanel = ({ store }: AppServices): void => store.getState().writeAsClient(clientId);
  const writeEntry: MenuEntry = { id: "write", name: "Write…", perform: openWritePanel };
  const readEntry: MenuEntry = {
    id: "read",
    name: "Read",
    perform: async (services) => {
      openWritePanel(services);
      await readChosenItem(services, clientId);
    },
  };
  const links: MenuEntry[] = [];
  if (home !== undefined) {
    const kind = blockedSenders(clientId, home, state).length > 0 ? "restore" : "cut";
    links.push(
      commandMenuEntry(
        kind,
        `${kind === "cut" ? "Disconnect from" : "Reconnect to"} ${displayName(home)}`,
        ...twoWayLinkCommands(kind, clientId, home),
      ),
      ...panelEntries({
        id: "tune",
        name: `Settings for the link to ${displayName(home)}…`,
        perform: ({ store }) => store.getState().openLinkSettings(clientId, home),
      }),
    );
  }
  return [
    [
      ...panelEntries(previewEntry),
      ...searchEntries(clientId, state),
      ...panelEntries(writeEntry),
      ...panelEntries(readEntry),
    ],
    links,
    ...healMenuEntries(state),
  ].filter((group) => group.length > 0);
}

/**
 * The entry that lets the client search within the run, by the read policy. The page compares the answer with the
 * newest acknowledged versions.
 */
function searchEntries(client: ClientId, { query, config }: ViewState): MenuGroup {
  if (config === undefined) return [];
  const { workload } = config;
  const searchQuery =
    query.vector === undefined ? createTextQuery(workload, getExampleQueries(workload.dataset)[0] ?? "") : query;
  const { vector: values, text, label } = searchQuery;
  return values === undefined
    ? []
    : [
        commandMenuEntry("search", `Send a search: ${label}`, {
          kind: "search",
          client,
          values,
          k: workload.k,
          ...searchTextField(text),
        }),
      ];
}
