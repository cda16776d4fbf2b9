/** The tag on a partition's wall: how long the partition has lasted, and a button that ends it. */
import { micros } from "../../../base/units.ts";
import type { StageLayout } from "../../layout/stageLayout.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { duration, names } from "../../store/format.ts";
import { useServices, useView } from "../appContext.ts";
import { isFramed } from "../framed.ts";
import { useMedia } from "../useMedia.ts";
import { PHONE } from "../windows.ts";
import { tagAt } from "./tagStyle.ts";

/** The tag on the wall of a partition, with a button that ends the partition. */
export function PartitionTag({ layout }: { readonly layout: StageLayout | undefined }) {
  const services = useServices();
  const partitionedAt = useView((state) => state.partitionedAt);
  // The time is rounded to tenths of a second, because the tag is a text and not a clock.
  const age = useView(({ virtualNow }) => Math.floor((virtualNow - (partitionedAt ?? 0)) / 100_000) * 100_000);
  const groups = useView((state) => state.groups);
  const isPhone = useMedia(PHONE);
  const tag = layout?.tag;
  if (layout === undefined || tag === undefined || partitionedAt === undefined) return null;
  // On a phone, the plain picture needs the room, and the button below it ends the partition.
  if (isPhone && layout.sizes.detail === "plain" && !isFramed()) return null;
  const sides = groups.map((group) => names(group)).join(" from ");
  const { style, hasSentence, hasWord } = tagAt(tag);
  // A duration below a second is not shown, because it is not interesting yet.
  const time = age < 1_000_000 ? "" : duration(micros(age));
  const words = [hasSentence ? "network cut" : "", time].filter(Boolean).join(", ");
  const shown = hasWord ? words : "";
  // The name for screen readers begins with the visible text.
  const verb = ["Heal", shown].filter(Boolean).join(" ");
  return (
    <button
      type="button"
      className="stage-tag box small strong unbroken ink digits pad-x-3"
      style={style}
      aria-label={hasSentence ? `${verb}: ${sides}` : `${verb}: network cut, ${sides}`}
      onClick={() => void giveCommand(services, { kind: "heal" })}
    >
      <span className="stage-tag-verb">heal</span> <span>{shown}</span>
    </button>
  );
}
