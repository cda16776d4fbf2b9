import { CURVE_VIEW_BOX } from "../../../../data/scenarios/lessons/curveViewBox.ts";

interface CurvePlotProps {
  /** SVG paths of the user's curve and the actual curve. Either may be empty. */
  readonly guess: string;
  readonly truth?: string;
  /** The text for screen readers, which otherwise skip the picture. */
  readonly name?: string;
}

/** Plots the user's curve over the run's actual curve. */
export function CurvePlot({ guess, truth = "", name }: CurvePlotProps) {
  const line = { strokeWidth: 3, vectorEffect: "non-scaling-stroke" } as const;
  return (
    <svg
      className="relative block full-width full-height"
      viewBox={`0 0 ${CURVE_VIEW_BOX.width} ${CURVE_VIEW_BOX.height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={name}
      aria-hidden={name === undefined}
    >
      {truth === "" ? null : (
        <path
          {...line}
          d={`${truth}V${CURVE_VIEW_BOX.height}H0Z`}
          fill="var(--amber)"
          fillOpacity="0.55"
          stroke="var(--amber-text)"
        />
      )}
      {guess === "" ? null : <path {...line} d={guess} fill="none" stroke="var(--ink)" />}
    </svg>
  );
}
