/** The ways in which a preset's simulation differs from the real database. */
import type { ReactNode } from "react";
import type { Preset } from "../../../../data/databases/presets.ts";

export function PresetDifferences({ preset }: { readonly preset: Preset }): ReactNode {
  return (
    <ul className="bullet-list">
      {preset.differences.map((difference) => (
        <li key={difference}>{difference}</li>
      ))}
    </ul>
  );
}
