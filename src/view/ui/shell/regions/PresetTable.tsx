/** Preset region layouts, each with its write latency and what the loss of the first region does to writes. */
import { deepEqual } from "../../../../base/equality.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { formatLatency } from "../../../store/format.ts";
import { applyRegionDraft, type RegionDraft, type RegionRow } from "./regionDraft.ts";
import { REGION_PRESETS } from "./regionPresets.ts";
import { describeFailoverTime, estimateWriteLatency, isRiskyRegion, survivesRegionOutage } from "./regionTradeOffs.ts";

function formatRegions(rows: readonly RegionRow[]): string {
  return rows.length === 0
    ? "identical links"
    : rows.map(({ name, replicaCount }) => `${name} ${replicaCount}`).join(", ");
}

/** Every preset has its leader in the first region. */
function FirstRegionOutage({ run }: { readonly run: RunConfig }) {
  const [first] = run.cluster.regions;
  if (first === undefined) return "–";
  if (!survivesRegionOutage(run, first)) return "writes stop";
  const pause = describeFailoverTime(run);
  return (
    <>
      {pause === undefined ? "writes continue" : `writes resume after ${pause}`}
      {isRiskyRegion(run, first) ? <span className="block small strong"> recent writes may be lost</span> : null}
    </>
  );
}

interface PresetTableProps {
  readonly config: RunConfig;
  /** The run that would start with the regions as edited so far; undefined while they are not valid. */
  readonly plannedConfig: RunConfig | undefined;
  readonly onChoose: (draft: RegionDraft) => void;
}

export function PresetTable({ config, plannedConfig, onChoose }: PresetTableProps) {
  return (
    <table className="data-table tabular-nums">
      <caption className="sr-only">Region presets</caption>
      <thead>
        <tr>
          <th scope="col">Replicas</th>
          <th scope="col" className="text-right">
            Write latency
          </th>
          <th scope="col" className="text-right">
            If Virginia fails
          </th>
        </tr>
      </thead>
      <tbody>
        {REGION_PRESETS.map((preset) => {
          const run = applyRegionDraft(config, preset.draft);
          const isChosen = deepEqual(run, plannedConfig);
          return (
            // The whole row can be pressed. WebKit could not place an invisible button over a table row.
            <tr
              key={preset.name}
              className="inverts focus-ring"
              data-chosen={isChosen ? "" : undefined}
              onClick={() => onChoose(preset.draft)}
            >
              <th scope="row">
                <button
                  type="button"
                  className="unstyled strong full-width stack gap-0 pad-y-1 pad-x-2"
                  aria-pressed={isChosen}
                >
                  {preset.name}
                  <span className="small regular">{formatRegions(preset.draft.rows)}</span>
                </button>
              </th>
              <td className="text-right">{formatLatency(estimateWriteLatency(run))}</td>
              <td className="text-right">
                <FirstRegionOutage run={run} />
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
