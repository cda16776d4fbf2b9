/** The button on a partition line that shows the partition's age and heals it. */
import { micros } from "../../../../../base/units.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import type { StageLayout } from "../../../../layout/stageLayout.ts";
import { describeDuration, formatNames } from "../../../../store/format.ts";
import { PHONE_VIEWPORT } from "../../../shared/browser/breakpoints.ts";
import { isEmbedded } from "../../../shared/browser/embedUrl.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../../shared/hooks/useMediaQuery.ts";
import { computeTagStyle } from "./tagStyle.ts";

export function PartitionTag({ layout }: { readonly layout: StageLayout | undefined }) {
  const services = useServices();
  const partitionedAt = useView((state) => state.partitionedAt);
  // Round down to a tenth of a second, to avoid rendering on every update.
  const age = useView(({ virtualNow }) => Math.floor((virtualNow - (partitionedAt ?? 0)) / 100_000) * 100_000);
  const groups = useView((state) => state.groups);
  const isPhone = useMediaQuery(PHONE_VIEWPORT);
  const tag = layout?.tag;
  if (layout === undefined || tag === undefined || partitionedAt === undefined) return null;
  // On a phone the simple view needs the space, and there is a heal button below it.
  if (isPhone && layout.sizes.detail === "plain" && !isEmbedded()) return null;
  const sides = groups.map((group) => formatNames(group)).join(" from ");
  const { style, hasSentence, hasWord } = computeTagStyle(tag);
  // A duration below a second is not shown, because it is not interesting yet.
  const time = age < 1_000_000 ? "" : describeDuration(micros(age));
  const words = [hasSentence ? "partition" : "", time].filter(Boolean).join(", ");
  const shown = hasWord ? words : "";
  // The name for screen readers begins with the visible text.
  const verb = ["Heal", shown].filter(Boolean).join(" ");
  return (
    <button
      type="button"
      className="stage-tag box small strong unbroken ink digits pad-x-3"
      style={style}
      aria-label={hasSentence ? `${verb}: ${sides}` : `${verb}: partition, ${sides}`}
      onClick={() => void dispatchCommand(services, { kind: "heal" })}
    >
      <span className="stage-tag-action">heal</span> <span>{shown}</span>
    </button>
  );
}
