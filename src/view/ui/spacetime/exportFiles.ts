/** Saves the space-time diagram as files: the visible part as SVG or PNG, and the whole run as a log for ShiViz. */
import { formatClock } from "../../../base/instants.ts";
import { micros, toSeconds, ZERO } from "../../../base/units.ts";
import { SHIVIZ_PATTERN, ShivizWriter } from "../../layout/spacetimeLog.ts";
import { count, percent } from "../../store/format.ts";
import { settingsWords } from "../../store/settingsWords.ts";
import type { AppServices } from "../appContext.ts";
import { download } from "../controls/download.ts";
import { refuseNoise } from "../draw/canvasNoise.ts";
import { pngOf } from "../share/png.ts";
import { eventWords } from "./eventWords.ts";
import type { DiagramPicture } from "./paintFrame.ts";
import { heightWith, spanWords, svgText } from "./svgPicture.ts";

/** Limit of events in one request to the session. */
const PART = 10_000;
/** Number of events up to which ShiViz can draw a log well. */
const MOST_DRAWN = 5_000;

function nameOfPart({ plan }: DiagramPicture): string {
  const [from, to] = [plan.from, plan.to].map((at) =>
    toSeconds(micros(Math.max(0, at)))
      .toFixed(3)
      .replace(".", "_"),
  );
  return `replicascope-space-time-${from}-${to}`;
}

/** The texts below the saved diagram: the run, and its settings at the playhead. */
function footOf(picture: DiagramPicture, { store }: AppServices): readonly string[] {
  const { config, virtualNow } = store.getState();
  if (config === undefined) return [];
  return [
    `Replicascope, seed ${config.seed}, ${spanWords(picture)}`,
    `${settingsWords(config.cluster)}, at ${formatClock(virtualNow)}`,
  ];
}

/** Saves the visible part of the space-time diagram as an SVG file. */
export function saveSvg(picture: DiagramPicture, services: AppServices): void {
  const text = svgText(picture, footOf(picture, services));
  download(`${nameOfPart(picture)}.svg`, new Blob([text], { type: "image/svg+xml" }));
}

/** Saves the visible part of the space-time diagram as a PNG file, which is drawn from the SVG. */
export async function savePng(picture: DiagramPicture, services: AppServices): Promise<void> {
  refuseNoise();
  const foot = footOf(picture, services);
  const png = await pngOf(svgText(picture, foot), picture.size.width, heightWith(picture, foot));
  download(`${nameOfPart(picture)}.png`, png);
}

/** The log of the whole run as texts. Events are requested in parts, so that never all of them are in memory. */
async function logParts(
  { session, frames }: AppServices,
  writer: ShivizWriter,
  onShare: (share: number) => void,
): Promise<readonly string[]> {
  const end = frames.latest?.travelled.end ?? ZERO;
  const parts: string[] = [];
  for (let from = ZERO; ; ) {
    const part = await session.ask("chronicle", { from, to: micros(end + 1), limit: PART });
    parts.push(writer.next(part.events, part.messages));
    if (!part.isCut || part.to <= from) return parts;
    from = part.to;
    onShare(from / Math.max(1, end));
  }
}

/** Saves the run as a log for the viewer ShiViz, and shows the expression with which ShiViz can read it. */
export async function saveShivizLog(services: AppServices): Promise<void> {
  const { notify, lanes } = services.store.getState();
  const { leaderships } = lanes;
  const writer = new ShivizWriter(
    (event, received) => `${formatClock(event.at)} ${eventWords(event, received, { leaderships })}`,
  );
  const parts = await logParts(services, writer, (share) => notify(`Writing the log: ${percent(share)} of the run.`));
  download("replicascope-shiviz.log", new Blob([...parts], { type: "text/plain" }));
  const many = writer.count < MOST_DRAWN ? "" : ` ShiViz may be slow with ${count(writer.count)} events.`;
  notify(`Give ShiViz this expression to read the log: ${SHIVIZ_PATTERN}${many}`);
}
