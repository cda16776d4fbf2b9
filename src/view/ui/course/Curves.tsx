import { CURVE_FIELD } from "../../../data/scenarios/curveField.ts";

interface CurvesProps {
  /** The drawn curve and the curve of the run, as SVG paths in the units of `curve.ts`; empty for no curve. */
  readonly drawn: string;
  readonly truth?: string;
  /** The text for screen readers, which otherwise skip the picture. */
  readonly name?: string;
}

/** The curve of the run, and over it the curve that a person has drawn, in a field of any size. */
export function Curves({ drawn, truth = "", name }: CurvesProps) {
  const line = { strokeWidth: 3, vectorEffect: "non-scaling-stroke" } as const;
  return (
    <svg
      className="relative block wide tall"
      viewBox={`0 0 ${CURVE_FIELD.width} ${CURVE_FIELD.height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={name}
      aria-hidden={name === undefined}
    >
      {truth === "" ? null : (
        <path
          {...line}
          d={`${truth}V${CURVE_FIELD.height}H0Z`}
          fill="var(--amber)"
          fillOpacity="0.55"
          stroke="var(--amber-text)"
        />
      )}
      {drawn === "" ? null : <path {...line} d={drawn} fill="none" stroke="var(--ink)" />}
    </svg>
  );
}
