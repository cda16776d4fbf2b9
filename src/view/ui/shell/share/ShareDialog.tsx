import "./share.css";
import { useEffect, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { linkFragment } from "../../../../data/link/link.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { roundTripsExactly } from "../../../../data/link/runDocument.ts";
import { contentToShare } from "../../../../data/link/sharing.ts";
import { interruptRun, resumeRun } from "../../../controllers/timeline/playback.ts";
import { getLecturerToken } from "../../../storage/lecturerToken.ts";
import { whyLinkIsRefused } from "../../files/scenarios/linkRefusal.ts";
import { toEmbedUrl } from "../../shared/browser/embedUrl.ts";
import { getPageUrl } from "../../shared/browser/pageUrl.ts";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { MAX_QR_URL_LENGTH } from "../../shared/controls/encodeQrCode.ts";
import { FieldError } from "../../shared/controls/Field.tsx";
import { LinkField } from "../../shared/controls/LinkField.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { DatasetNote } from "./DatasetNote.tsx";
import { DownloadButtons } from "./DownloadButtons.tsx";
import { captureRunInTurn } from "./runContent.ts";
import { ShareQrCode } from "./ShareQrCode.tsx";
import { ShellCommand } from "./ShellCommand.tsx";
import { chooseQrTarget, chooseShareTarget } from "./shareTarget.ts";

const HTML_ENTITIES: Readonly<Record<string, string>> = { "&": "&amp;", '"': "&quot;", "<": "&lt;", ">": "&gt;" };

function escapeHtml(text: string): string {
  return text.replace(/[&"<>]/g, (character) => HTML_ENTITIES[character] ?? character);
}

/** Returns an iframe tag that embeds the run or lesson at `address`. */
export function buildEmbedHtml(address: string, title: string): string {
  const source = escapeHtml(toEmbedUrl(address));
  return `<iframe src="${source}" title="${escapeHtml(title)}" width="800" height="450" loading="lazy" style="border: 0"></iframe>`;
}

interface EmbedFieldProps {
  readonly address: string;
  readonly title: string | undefined;
  readonly description: string;
}

function EmbedField({ address, title, description }: EmbedFieldProps) {
  return (
    <LinkField
      label="Embed in your own page (HTML)"
      address={buildEmbedHtml(address, title === undefined ? "Replicascope" : `Replicascope: ${title}`)}
      note={`An 800×450 player with the cluster and its headline. It opens ${description}.`}
      contentName="text"
      buttonLabel="Copy HTML"
      isPrimary={false}
    />
  );
}

function TerminalCommands({ hash }: { readonly hash: string | undefined }) {
  return (
    <details>
      <summary>Terminal commands and run hash</summary>
      <div className="stack note pad-y-2">
        <p>
          To serve this page on your local network, run{" "}
          <ShellCommand>npx --no-install vite preview --host</ShellCommand>. It prints the network address.
        </p>
        {getLecturerToken() === undefined ? (
          <p>
            To also let students answer by phone, start a class session with{" "}
            <ShellCommand>npx --no-install replicascope --share</ShellCommand> instead.
          </p>
        ) : null}
        <p>
          To reproduce the run hash from the file without a browser, run{" "}
          <ShellCommand>npm run -s sim -- file.json</ShellCommand>.
        </p>
        <p>
          Run hash <span className="wrap-anywhere mono">{hash}</span>
        </p>
      </div>
    </details>
  );
}

interface SharedRun {
  readonly content: RunContent;
  /** The part of the link from "#" on. */
  readonly fragment: string;
  /** Why the page would refuse that link. */
  readonly refusal: string | undefined;
}

/** The open run as it is shared, or the reason why that is impossible. */
type ShareResult = SharedRun | { readonly problem: string };

/** Pauses the run while the dialog is open and serializes it. Starts again if the run is replaced. */
function useShareableRun(): ShareResult | undefined {
  const services = useServices();
  const runId = useViewState((state) => state.runId);
  const [last, setLast] = useState<{ readonly runId: typeof runId; readonly result: ShareResult }>();
  useEffect(() => {
    const setSharing = (result: ShareResult) => setLast({ runId, result });
    let isCancelled = false;
    const interruption = interruptRun(services);
    const capture = captureRunInTurn(services);
    const prepare = async () => {
      const content = await capture;
      if (isCancelled) return;
      if (content === undefined) throw new Error("The run could not be read.");
      // The link opens a paused run.
      const pausedContent = contentToShare({ ...content, isPlaying: false });
      if (!roundTripsExactly(pausedContent)) throw new Error("Part of this run cannot be exported exactly.");
      const fragment = `#${linkFragment(pausedContent)}`;
      setSharing({ content: pausedContent, fragment, refusal: whyLinkIsRefused(fragment) });
    };
    prepare().catch((error: unknown) => {
      if (!isCancelled) setSharing({ problem: errorMessage(error) });
    });
    return () => {
      isCancelled = true;
      void resumeRun(services, interruption);
    };
  }, [services, runId]);
  return last?.runId === runId ? last.result : undefined;
}

/** Shares the run at its current time as a link, iframe, QR code, file or image. */
export default function ShareDialog() {
  const shareResult = useShareableRun();
  const scenario = useViewState((state) => state.scenario);
  const isOpening = useViewState((state) => state.loadProgress !== undefined);
  const [page, setPage] = useState(getPageUrl);
  if (shareResult === undefined || "problem" in shareResult) {
    const waitingText = isOpening
      ? "This run is still loading. The link will appear when it is ready."
      : "Creating the link…";
    return (
      <DialogFrame title="Share this moment">
        <p role="status">
          {shareResult === undefined ? waitingText : `This run cannot be shared: ${shareResult.problem}`}
        </p>
      </DialogFrame>
    );
  }
  const { content, fragment, refusal } = shareResult;
  const embedTarget = chooseShareTarget(fragment, scenario);
  const lessonKind = scenario?.puzzle === undefined ? "lesson" : "puzzle";
  const embedRefusal = embedTarget.isLesson ? whyLinkIsRefused(embedTarget.urlSuffix, `This ${lessonKind}`) : refusal;
  const isFile = new URL(page).protocol === "file:";
  const maxQrLength = MAX_QR_URL_LENGTH - page.length;
  const qrTarget = refusal === undefined ? chooseQrTarget(content, scenario, maxQrLength) : embedTarget;
  const momentLabel = embedTarget.isLesson ? "Link to this moment" : "Link";
  return (
    <DialogFrame
      title="Share this moment"
      description={`The ${refusal === undefined ? momentLabel.toLowerCase() : "file"} opens the run exactly as it is at ${formatClock(content.moment.at)}, ready to continue.`}
      wide
    >
      {!embedTarget.isLesson ? null : embedRefusal === undefined ? (
        <LinkField
          address={`${page}${embedTarget.urlSuffix}`}
          label={`Link to the ${lessonKind}`}
          note={`It opens ${embedTarget.description}.`}
        />
      ) : (
        <FieldError>{`${embedRefusal} Send the ${lessonKind}’s own file instead.`}</FieldError>
      )}
      {refusal === undefined ? (
        <LinkField
          address={`${page}${fragment}`}
          label={momentLabel}
          note={isFile ? "This page is a local file, so the link only works on this computer." : undefined}
          isPrimary={!embedTarget.isLesson}
        />
      ) : (
        <FieldError>{`${refusal} Click File (JSON), and send that file instead.`}</FieldError>
      )}
      <DatasetNote dataset={content.inputs.config.workload.dataset} />
      <div className="auto-columns stack gap-4 items-start">
        {embedRefusal === undefined ? <ShareQrCode page={page} onPage={setPage} target={qrTarget} /> : null}
        <div className="stack gap-3">
          {isFile || embedRefusal !== undefined ? null : (
            <EmbedField
              address={`${page}${embedTarget.urlSuffix}`}
              title={scenario?.title}
              description={embedTarget.description}
            />
          )}
          <DownloadButtons content={content} page={page} />
          <p className="note">The file is a scenario. Drop it on this page to open this moment.</p>
          {getLecturerToken() === undefined ? null : (
            <p className="note">Students can answer by phone. Press F to present, then choose “Show the join code”.</p>
          )}
        </div>
      </div>
      <TerminalCommands hash={content.moment.hash} />
    </DialogFrame>
  );
}
