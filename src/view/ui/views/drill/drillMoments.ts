/** Lists the moments of a drill's run at which the large button stops. */
import { addTime, type Micros, millis, minTime } from "../../../../base/units.ts";
import { parseDuration } from "../../../../data/formats/duration.ts";
import type { EncodedAction } from "../../../../data/scenarios/actions/actionSchema.ts";
import type { ScenarioFile } from "../../../../data/scenarios/schema.ts";
import type { PhaseKind, TimeSpan } from "../../../../model/protocol/requests/causes.ts";
import type { DrillMoment } from "../../../store/drillResult.ts";

/** Moments that are closer than this become one. */
const MIN_MOMENT_GAP = millis(100);
/** The end of a shorter phase is not worth a stop. */
const MIN_PHASE_LENGTH = millis(500);
/** The button stops this long after a moment, so that the stage shows its effect. */
const EFFECT_DELAY = millis(1);

const PHASE_ENDINGS: Readonly<Partial<Record<PhaseKind, string>>> = {
  controllerTimeout: "the timeout ends",
  metadataTimeout: "the timeout ends",
  leaderTimeout: "the timeout ends",
  followerTimeout: "the timeout ends",
  followerDrop: "the timeout ends",
  followerLag: "the timeout ends",
  controllerElection: "the election ends",
  metadataElection: "the election ends",
  exclusion: "the quorum shrinks",
  election: "the election ends",
  promotion: "the promotion ends",
  handover: "the handover ends",
  replicaRestart: "the restart ends",
  inSyncChange: "a new in-sync set",
  reconnect: "the client reconnects",
  findingLeader: "the leader is found",
};

const ACTION_PHRASES: Readonly<Partial<Record<EncodedAction["do"], (member: string) => string>>> = {
  crash: (member) => `${member} goes down`,
  restart: (member) => `${member} restarts`,
  pause: (member) => `${member} freezes`,
  resume: (member) => `${member} resumes`,
  wipe: (member) => `${member} returns empty`,
  partition: () => "the partition",
  heal: () => "the network heals",
  crashController: () => "the controller fails",
  restartController: () => "controller restarts",
  setRates: () => "clients stop writing",
  restartAll: () => "the restarts begin",
};

/** The drill gives several actions at once only to take a zone down, or to repair everything. */
function describeActions([action, ...otherActions]: readonly EncodedAction[]): string {
  if (action === undefined || otherActions.length > 0)
    return action?.do === "crash" ? "the zone goes down" : "the repair";
  const member = ("replica" in action && action.replica) || ("machine" in action && action.machine) || "the zone";
  return ACTION_PHRASES[action.do]?.(String(member)) ?? "a fault";
}

/** Something that happens in the run without being an action of its scenario. */
export interface Milestone {
  readonly at: Micros;
  readonly phrase: string;
}

/** `phases` divide the cell's outage. The outage ends with a successful write unless `isEndless`. */
export function listPhaseEndings(
  phases: readonly (TimeSpan & { readonly kind: PhaseKind })[],
  isEndless: boolean,
): readonly Milestone[] {
  return [
    ...phases
      .slice(0, -1)
      .filter(({ from, to }) => to - from >= MIN_PHASE_LENGTH)
      .map(({ kind, to }) => ({ at: to, phrase: PHASE_ENDINGS[kind] ?? "the wait ends" })),
    ...(isEndless ? [] : phases.slice(-1)).map(({ to }) => ({ at: to, phrase: "writes resume" })),
  ];
}

/** This moment is neither merged nor delayed, because the answer may be right again an instant later. */
export function withWrongAnswer(moments: readonly DrillMoment[], at: Micros | undefined): readonly DrillMoment[] {
  if (at === undefined) return moments;
  return [...moments.filter((moment) => moment.at !== at), { at, label: "Next: a wrong answer" }].sort(
    (a, b) => a.at - b.at,
  );
}

export function listMoments(
  { actions = [] }: ScenarioFile,
  endsAt: Micros,
  milestones: readonly Milestone[] = [],
): readonly DrillMoment[] {
  const actionTimes = [...new Set(actions.flatMap(({ at }) => at ?? []))];
  // Of the moments that are merged, the one that comes last in this list gives the label.
  const candidates = [
    ...milestones,
    ...actionTimes.map((time) => ({
      at: parseDuration(time),
      phrase: describeActions(actions.filter(({ at }) => at === time)),
    })),
    { at: endsAt, phrase: "the result" },
  ];
  const merged: { first: Micros; last: Micros; rank: number; phrase: string }[] = [];
  for (const [rank, { at, phrase }] of [...candidates.entries()].sort(([, a], [, b]) => a.at - b.at)) {
    const lastGroup = merged.at(-1);
    if (lastGroup === undefined || at - lastGroup.first >= MIN_MOMENT_GAP)
      merged.push({ first: at, last: at, rank, phrase });
    else Object.assign(lastGroup, { last: at }, rank > lastGroup.rank && { rank, phrase });
  }
  return merged.map(({ last, phrase }) => ({
    at: minTime(addTime(last, EFFECT_DELAY), endsAt),
    label: `Next: ${phrase}`,
  }));
}
