/** Saves the run as a scenario file, or the open view as an image. */
import { Download, Image as Picture } from "lucide-react";
import { type ReactElement, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { toSeconds } from "../../../../base/units.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { describeQuorumSettings } from "../../../narration/replication/quorumSettingsText.ts";
import type { Caption } from "../../files/imageExport/caption.ts";
import { describeOversizedFile, MAX_SCENARIO_BYTES, runToScenarioText } from "../../files/scenarios/scenarioFiles.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { download } from "../../shared/controls/download.ts";
import { FieldError } from "../../shared/controls/Field.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useDiagramLag } from "../../shared/hooks/diagramLag.ts";
import { getCurrentStory } from "../../shared/hooks/shownStory.ts";
import { buildBuiltInQuery } from "./shareTarget.ts";

const FORMATS = ["json", "svg", "png"] as const;
type Format = (typeof FORMATS)[number];

/** Builds the caption of an exported image. A `file:` URL is left out, because nobody else could open it. */
function buildCaption({ store }: AppServices, { inputs, moment }: RunContent, page: string): Caption {
  const { scenario, config, view } = store.getState();
  // Compare shows other runs, of which the story would not be true.
  const story = view === "compare" ? undefined : getCurrentStory(store.getState());
  return {
    headline: story?.headline ?? scenario?.title ?? "",
    paragraphs: [story?.reason ?? "", page.startsWith("file:") ? "" : `${page}${buildBuiltInQuery(scenario) ?? ""}`],
    facts: [
      `Replicascope, seed ${inputs.config.seed}, ${formatClock(moment.at)}, run ${moment.hash ?? ""}`,
      config === undefined ? "" : describeQuorumSettings(config.cluster),
      scenario === undefined || story === undefined ? "" : `“${scenario.title}”`,
    ],
  };
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

export function DownloadButtons({
  content,
  page,
}: {
  readonly content: RunContent;
  readonly page: string;
}): ReactElement {
  const services = useServices();
  const title = useViewState((state) => state.scenario?.title) ?? "";
  // A notice would appear behind the dialog.
  const [problem, setProblem] = useState<string>();
  // An outdated diagram would not match the time and the run hash in its caption.
  const isOutdated = useDiagramLag() !== "none";
  const createFile = async (format: Format): Promise<Blob> => {
    if (format === "json") return new Blob([runToScenarioText(content, title)], { type: "application/json" });
    const { exportImage } = await import("../../files/imageExport/exportImage.ts");
    return exportImage(format, buildCaption(services, content, page));
  };
  const save = async (format: Format): Promise<void> => {
    setProblem(undefined);
    try {
      const name = `replicascope-${content.inputs.config.seed}-at-${toSeconds(content.moment.at).toFixed(3)}s.${format}`;
      const file = await createFile(format);
      download(name, file);
      if (format === "json" && file.size > MAX_SCENARIO_BYTES) setProblem(describeOversizedFile(name));
    } catch (error) {
      setProblem(`The file was not saved. ${errorMessage(error)}`);
    }
  };
  return (
    <div className="stack justify-start">
      <div className="row wrap">
        {FORMATS.map((format) => (
          <Button key={format} {...ariaButtonProps(format === "json" || !isOutdated, () => void save(format))}>
            {format === "json" ? <Download size={16} aria-hidden="true" /> : <Picture size={16} aria-hidden="true" />}
            {format === "json" ? "File" : "Image"} ({format.toUpperCase()})
          </Button>
        ))}
      </div>
      {problem === undefined ? null : (
        <div ref={reveal}>
          <FieldError>{problem}</FieldError>
        </div>
      )}
    </div>
  );
}
