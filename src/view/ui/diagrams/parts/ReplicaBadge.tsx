/** A replica as diagrams show it: a disc in the colour of its term, with its role below. */
import { nameOf } from "../../../../base/ids.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";
import { stableTermHues } from "../../draw/termHues.ts";
import { useView } from "../../hooks/appContext.ts";
import "./replicaBadge.css";

function describeRole({ alive, conditions, membership, role }: ReplicaSummary): string {
  if (!alive) return "down";
  if (conditions.paused) return "paused";
  if (membership === "learner") return "learner";
  if (role === "peer") return "replica";
  return role === "preCandidate" ? "candidate" : role;
}

export function ReplicaBadge({ replica }: { readonly replica: ReplicaSummary }) {
  const hue = useView(({ lanes }) => stableTermHues(lanes.leaderships)(replica.term));
  const role = describeRole(replica);
  const colours = { background: `var(--term-${hue})`, color: `var(--term-${hue}-on)` };
  return (
    <p className="replica-badge rows centre fixed" data-role={role}>
      <b className="rows centre bold" style={replica.alive && hue > 0 ? colours : undefined}>
        {nameOf(replica.replicaId)}
      </b>{" "}
      {role}
    </p>
  );
}
