/** Shows a small cluster diagram for each compared run, all at the same virtual time. */
import { useEffect, useRef, useSyncExternalStore } from "react";
import { assertDefined } from "../../../../base/assert.ts";
import type { ComparedRun } from "../../../../model/protocol/comparison.ts";
import { lastSampleAt } from "../../../layout/timeline/laneScales.ts";
import { formatCount } from "../../../store/format.ts";
import { LineSample } from "./LineSample.tsx";
import type { Playhead } from "./playhead.ts";
import type { NamedColumn } from "./runNames.ts";
import { SmallStage } from "./smallStage.ts";

function RunningCount({ run, playhead }: { readonly run: ComparedRun; readonly playhead: Playhead }) {
  const at = useSyncExternalStore(playhead.onPanel, playhead.panelAt);
  const { acknowledged = 0, lost = 0 } = lastSampleAt(run.points, at) ?? {};
  return (
    <dl className="compare-count flex gap-4">
      <div className="column column-reverse">
        <dt>acknowledged</dt>
        <dd className="bold">{formatCount(acknowledged)}</dd>
      </div>
      <div className="column column-reverse">
        <dt>lost</dt>
        <dd className={lost > 0 ? "bold lost" : "bold"}>
          {lost > 0 ? <span aria-hidden="true">× </span> : null}
          {formatCount(lost)}
        </dd>
      </div>
    </dl>
  );
}

interface StageFieldProps {
  readonly title: string;
  readonly position: number;
  readonly playhead: Playhead;
}

function StageField({ title, position, playhead }: StageFieldProps) {
  const field = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const container = assertDefined(field.current, "the place of a small stage");
    const stage = new SmallStage(container, title, (question) => playhead.computePoints(position, question));
    const draw = () => {
      const frame = playhead.frames[position];
      if (frame !== undefined) stage.show(frame);
    };
    const stop = playhead.onDraw(draw);
    draw();
    return () => {
      stop();
      stage.destroy();
    };
  }, [title, position, playhead]);
  return <div className="compare-field frame relative" ref={field} role="img" aria-label={title} />;
}

interface CompareStagesProps {
  readonly columns: readonly NamedColumn[];
  readonly playhead: Playhead;
  /** True when only screen readers need the titles, because the settings of each run are above its stage. */
  readonly isBelowTitles?: boolean;
  readonly hasCounts?: boolean;
}

/** The stages of all compared runs. A run that is still being computed shows a placeholder. */
export function CompareStages({ columns, playhead, isBelowTitles, hasCounts }: CompareStagesProps) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: other columns have other pictures.
  useEffect(() => playhead.requestFrames(), [playhead, columns]);
  return (
    <div className="compare-runs stack gap-3" data-runs={columns.length}>
      {columns.map(({ title, run }, position) => {
        const name = run === undefined ? `${title}, computing` : title;
        return (
          <figure key={name} className="column">
            <figcaption className={isBelowTitles ? "sr-only" : "row strong pad-y-1"}>
              <LineSample position={position} />
              {name}
            </figcaption>
            <StageField title={name} position={position} playhead={playhead} />
            {hasCounts && run !== undefined ? <RunningCount run={run} playhead={playhead} /> : null}
          </figure>
        );
      })}
    </div>
  );
}
