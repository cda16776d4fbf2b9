/**
 * Line styles for the compared runs. They differ by dash pattern, because colours are reserved for Raft terms and lost
 * writes.
 */
const STYLES = [
  {},
  { strokeDasharray: "8 4" },
  { strokeDasharray: "0.1 5", strokeWidth: 2.5, strokeLinecap: "round" },
  { strokeDasharray: "12 4 2 4" },
  { strokeWidth: 3.5 },
  { strokeWidth: 3.5, strokeDasharray: "4 4" },
] as const;

interface RunLineProps {
  /** Position of the run among the compared runs, from 0. */
  readonly position: number;
  readonly path: string;
}

/** The curve of a compared run in a chart, in the line style of this run. */
export function RunLine({ position, path }: RunLineProps) {
  return (
    <path
      d={path}
      fill="none"
      stroke="currentColor"
      strokeWidth={1.75}
      vectorEffect="non-scaling-stroke"
      {...STYLES[position]}
    />
  );
}

/** A short line in the style of a compared run, beside the run's name. */
export function LineSample({ position }: Pick<RunLineProps, "position">) {
  return (
    <svg viewBox="0 0 32 6" width="32" height="6" aria-hidden="true">
      <RunLine position={position} path="M0 3H32" />
    </svg>
  );
}
