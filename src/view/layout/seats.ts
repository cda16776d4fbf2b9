/** The clients during a partition. It moves those that it separates from their home, and nothing else. */
import { present } from "../../base/assert.ts";
import { type ShopPlace, type Stand, shopPlace, standOf } from "./belongings.ts";
import { placeInColumns } from "./clientColumns.ts";
import type { StageFit } from "./fit.ts";
import { distance } from "./geometry.ts";
import { groupOf } from "./groups.ts";
import type { ClientHome, StageCast } from "./stageCast.ts";
import type { StageSize } from "./stageSizes.ts";

/** The replicas on the side of a client, the nearest to its home first; only its home when the client is alone. */
function hostsOf({ clientId, home }: ClientHome, fit: StageFit, groups: StageCast["groups"]): readonly Stand[] {
  const from = standOf(home, fit);
  const stands = fit.stands.filter((stand) => stand.own === undefined);
  const own = stands.filter(({ replicaId }) => groupOf(groups, replicaId) === groupOf(groups, clientId));
  return own.length === 0 || own.includes(from) ? [from] : own.sort((a, b) => distance(from, a) - distance(from, b));
}

/** The places of the clients. A client without room on its own side stays at home, where its line is cut. */
export function seated(size: StageSize, fit: StageFit, { clients, groups }: StageCast): readonly ShopPlace[] {
  if (fit.seating === "columns") {
    const seatOf = (client: ClientHome) => ({
      clientId: client.clientId,
      owner: present(hostsOf(client, fit, groups)[0], "a replica for a client"),
    });
    return placeInColumns(size, clients.map(seatOf));
  }
  let { shops } = fit;
  for (const client of clients) {
    const shop = shops.find(({ clientId }) => clientId === client.clientId);
    const hosts = hostsOf(client, fit, groups);
    if (shop === undefined || hosts.includes(shop.owner)) continue;
    const others = { ...fit, shops: shops.filter((other) => other !== shop) };
    const there = hosts.map((host) => shopPlace(shop.clientId, host, others)).find((place) => place !== undefined);
    shops = shops.map((other) => (other === shop ? (there ?? shop) : other));
  }
  return shops;
}
