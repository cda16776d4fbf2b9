/** Checks the sentences about the loss of the regions "east" and "west". */

import { assertDefined } from "../../src/base/assert.ts";
import type { ReplicaId } from "../../src/base/ids.ts";
import { type ClusterOracle, parseNumberWord } from "./clusterOracle.ts";
import type { NarrationClaim } from "./narrationChecker.ts";

function replicasIn(t: ClusterOracle, name: string | undefined): readonly ReplicaId[] {
  return assertDefined(
    t.config.regions.find((region) => region.name === name),
    "a region",
  ).replicas;
}

const isDown = (t: ClusterOracle, name: string | undefined) => replicasIn(t, name).every((id) => !t.isAlive(id));

export const REGION_CLAIMS: readonly NarrationClaim[] = [
  [
    /^(Writes have stopped: )?(east|west) is down$/,
    (t, [, stopped, name]) => isDown(t, name) && (!stopped || t.nobodySaves),
  ],
  [
    /^(Writes have stopped: )?(east|west) is isolated from (east|west)$/,
    (t, [, stopped, one, other]) =>
      replicasIn(t, one).every((a) => replicasIn(t, other).every((b) => !t.linked(a, b))) &&
      (!stopped || t.nobodySaves),
  ],
  [
    /^It holds (\w+) of the (\w+) replicas$/,
    (t, [, lost = "", all = ""]) => parseNumberWord(lost) === t.dead && parseNumberWord(all) === t.total,
  ],
  [/^What happens when the region returns$/, (t) => t.config.regions.some(({ name }) => isDown(t, name))],
];
