/** Expands actions on zones into actions on machines. Where only the run knows a machine's zone, a condition is added. */
import { MAX_REPLICAS, replicaId } from "../../../base/ids.ts";
import { type Micros, maxTime, minTime, ZERO } from "../../../base/units.ts";
import type { ZoneCondition } from "../../../model/protocol/commands.ts";
import type { ControllerConfig } from "../../../model/protocol/controller/controller.ts";
import { machineName, type ShardsConfig, zoneOf } from "../../../model/protocol/shards/shards.ts";
import { parseDuration } from "../../formats/duration.ts";
import { actionTimingCodec, type EncodedAction } from "../actions/actionSchema.ts";

interface Possibility {
  /** What the run still has to check when the action is due. */
  readonly conditions: readonly ZoneCondition[];
  /** The earliest time at which the conditions can hold. */
  readonly since: Micros;
}

interface Candidate extends Possibility {
  readonly name: string;
  /** The position of a member of the controller, whose name is "controller". */
  readonly member?: number;
}

/** The machines, and the controller, that can be in each zone at some time during the run, by the name of the zone. */
export type ZoneCandidates = ReadonlyMap<string, readonly Candidate[]>;

interface ExpandedAction extends Possibility {
  readonly file: EncodedAction;
}

const CERTAIN: Possibility = { conditions: [], since: ZERO };

/** Lists the candidates of each zone. `joinTimes` are the times of all `addMachine` actions, in ascending order. */
export function listZoneCandidates(
  shards: ShardsConfig,
  joinTimes: readonly Micros[],
  machinesLeave: boolean,
  controller: ControllerConfig | undefined,
): ZoneCandidates {
  const joiners = joinTimes
    .slice(0, MAX_REPLICAS - shards.machines)
    .map((since, index) => ({ machine: replicaId(shards.machines + index + 1), since }))
    .filter(({ machine }) => zoneOf(shards, machine) === undefined);
  const zones = new Map<string, readonly Candidate[]>(
    shards.zones?.map(({ name: zone, machines }) => [
      zone,
      [...machines.map((machine) => ({ machine, since: ZERO })), ...joiners].map(({ machine, since }) => ({
        name: machineName(machine),
        since,
        conditions: machinesLeave || machine > shards.machines ? [{ machine, zone }] : [],
      })),
    ]),
  );
  if (controller === undefined) return zones;
  // With a controller, this name never means a zone.
  zones.delete("controller");
  const sites = typeof controller.members === "object" ? controller.members : [];
  for (const [zone, machines] of zones) {
    const wholeController = zone === controller.region ? [{ name: "controller", ...CERTAIN }] : [];
    const members = sites.flatMap((site, index) =>
      "zone" in site && site.zone === zone ? [{ name: "controller", member: index + 1, ...CERTAIN }] : [],
    );
    zones.set(zone, [...machines, ...wholeController, ...members]);
  }
  return zones;
}

/** What an action on a zone does to a controller in that zone. Faults of disks, clocks and processors spare it. */
function expandForController(file: EncodedAction, member: number | undefined): readonly ExpandedAction[] {
  if (file.do !== "crash" && file.do !== "restart" && file.do !== "pause" && file.do !== "resume") return [];
  const timing = actionTimingCodec.read(file);
  const pauseLength = file.do === "pause" && file.lasts !== undefined ? parseDuration(file.lasts) : undefined;
  const limitedTiming =
    pauseLength === undefined ? timing : { ...timing, for: minTime(pauseLength, timing.for ?? pauseLength) };
  return [
    {
      file: { ...actionTimingCodec.write(limitedTiming), do: `${file.do}Controller`, ...(member && { member }) },
      ...CERTAIN,
    },
  ];
}

/** One action for each machine or link that `file` can affect. The machines of an isolated zone stay connected. */
export function expandZones(file: EncodedAction, zones: ZoneCandidates): readonly ExpandedAction[] {
  const lookUp = (name: string): readonly Candidate[] =>
    // A member has the links of its zone's machines, so an action on links need not name it.
    zones.get(name)?.filter(({ member }) => member === undefined) ?? [{ name, ...CERTAIN }];
  if (file.do === "partition") {
    const candidates = file.groups.flat().flatMap(lookUp);
    return [{ file, since: ZERO, conditions: candidates.flatMap(({ conditions }) => conditions) }];
  }
  if (file.do === "cut" || file.do === "restore" || file.do === "link") {
    return lookUp(file.from).flatMap((from) =>
      lookUp(file.to)
        .filter((to) => to.name !== from.name && [from, to].some(({ name }) => /^[rm]/.test(name)))
        .map((to) => ({
          file: { ...file, from: from.name, to: to.name },
          since: maxTime(from.since, to.since),
          conditions: [...from.conditions, ...to.conditions],
        })),
    );
  }
  if (!("zone" in file) || file.zone === undefined) return [{ file, ...CERTAIN }];
  const { zone, ...action } = file;
  const candidates = zones.get(zone);
  if (candidates === undefined) return [];
  if (action.do === "isolate") {
    return expandZones(
      { ...actionTimingCodec.write(actionTimingCodec.read(file)), do: "partition", groups: [zone], alone: true },
      zones,
    );
  }
  return candidates.flatMap(({ name, member, ...possibility }) =>
    name === "controller"
      ? expandForController(file, member)
      : [{ file: { ...action, machine: name }, ...possibility }],
  );
}
