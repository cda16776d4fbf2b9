import "./share.css";
import { Download, Image as Picture } from "lucide-react";
import { useEffect, useState } from "react";
import { formatClock } from "../../../base/instants.ts";
import { errorWords } from "../../../base/wording.ts";
import type { RunContent } from "../../../data/link/content.ts";
import { carriesExactly } from "../../../data/link/document.ts";
import { contentToShare } from "../../../data/link/handing.ts";
import { linkFragment } from "../../../data/link/link.ts";
import { isLoaded } from "../../../model/protocol/dataset.ts";
import { attempt } from "../../page/attempt.ts";
import { classKey } from "../../storage/classKey.ts";
import { settingsWords } from "../../store/settingsWords.ts";
import { type AppServices, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { download } from "../controls/download.ts";
import { MOST_LETTERS } from "../controls/linkCode.ts";
import { frameAddress } from "../framed.ts";
import { pageHere } from "../ownAddress.ts";
import { storyToTell } from "../shownStory.ts";
import { fileName, fileText } from "./files.ts";
import { LinkField } from "./LinkField.tsx";
import { PhoneCode } from "./PhoneCode.tsx";
import { type Caption, stagePng, stageSvg } from "./picture.ts";
import { queryOf, targetOf } from "./place.ts";
import { contentAtRest } from "./runContent.ts";

const SIGNS: Readonly<Record<string, string>> = { "&": "&amp;", '"': "&quot;", "<": "&lt;", ">": "&gt;" };

function escaped(text: string): string {
  return text.replace(/[&"<>]/g, (sign) => SIGNS[sign] ?? sign);
}

/** The HTML text that shows the run or lesson at `address` in a frame of another web page. */
export function frameText(address: string, title: string): string {
  const source = escaped(frameAddress(address));
  return `<iframe src="${source}" title="${escaped(title)}" width="800" height="450" loading="lazy" style="border: 0"></iframe>`;
}

interface FrameTextProps {
  readonly address: string;
  readonly title: string | undefined;
  readonly opens: string;
}

function FrameText({ address, title, opens }: FrameTextProps) {
  return (
    <LinkField
      label="Frame for a page of your own (HTML)"
      address={frameText(address, title === undefined ? "Replicascope" : `Replicascope: ${title}`)}
      note={`800x450: the stage, one sentence and play. It opens ${opens}.`}
      what="text"
      copies="Copy the frame"
      isMain={false}
    />
  );
}

/** A note for a run with a person's own vectors, because people who open the run need the file of vectors too. */
function VectorNote({ content }: { readonly content: RunContent }) {
  const { dataset } = content.inputs.config.workload;
  if (!isLoaded(dataset)) return null;
  return (
    <p className="note">
      The link and the file hold no vectors. The page asks for {dataset.file} when one of them is opened; the command
      line looks for it beside the scenario.
    </p>
  );
}

/** One line on the room for a class: how to open one, or how to use the one that is open. */
function RoomNote() {
  if (classKey() !== undefined) {
    return <p className="note">The phones of a class can answer: present (F), and S shows the code of the room.</p>;
  }
  return (
    <p className="note">
      This page has no room in which the phones of a class answer.{" "}
      <code className="unbroken mono">npx --no -- replicascope --share</code> opens one.
    </p>
  );
}

function Files({ content, page }: { readonly content: RunContent; readonly page: string }) {
  const services = useServices();
  const title = useView((state) => state.lesson?.title) ?? "";
  const { at } = content.place;
  const caption = captionOf(services, content, page);
  const offer = (kind: string, make: () => Blob | Promise<Blob>) =>
    void attempt(services, async () => download(fileName(content, at, kind), await make()));
  return (
    <div className="rows starts">
      <Button onClick={() => offer("json", () => new Blob([fileText(content, title)], { type: "application/json" }))}>
        <Download size={16} aria-hidden="true" />
        File (JSON)
      </Button>
      <Button onClick={() => offer("svg", () => stageSvg(caption))}>
        <Picture size={16} aria-hidden="true" />
        Picture (SVG)
      </Button>
      <Button onClick={() => offer("png", () => stagePng(caption))}>
        <Picture size={16} aria-hidden="true" />
        Picture (PNG)
      </Button>
    </div>
  );
}

/** The words below a picture. A page that is a file has no address for others. */
function captionOf({ store }: AppServices, { inputs, place }: RunContent, page: string): Caption {
  const { lesson, config } = store.getState();
  const story = storyToTell(store.getState());
  return {
    headline: story?.sentence ?? lesson?.title ?? "",
    words: [story?.reason ?? "", page.startsWith("file:") ? "" : `${page}${queryOf(lesson) ?? ""}`],
    facts: [
      `Replicascope, seed ${inputs.config.seed}, ${formatClock(place.at)}, run ${place.hash ?? ""}`,
      config === undefined ? "" : settingsWords(config.cluster),
      lesson === undefined || story === undefined ? "" : `“${lesson.title}”`,
    ],
  };
}

interface Shared {
  readonly content: RunContent;
  /** The part of the link from "#" on. */
  readonly fragment: string;
}

/** The open run as it is shared, or the reason why that is impossible. */
type Sharing = Shared | { readonly problem: string };

/** Pauses the run while the dialog is open, and returns it for sharing. A run that replaces it is shared instead. */
function useShared(): Sharing | undefined {
  const services = useServices();
  const runId = useView((state) => state.runId);
  const [last, setLast] = useState<{ readonly of: typeof runId; readonly sharing: Sharing }>();
  useEffect(() => {
    const setSharing = (sharing: Sharing) => setLast({ of: runId, sharing });
    let plays = false;
    let isOver = false;
    const prepare = async () => {
      const { content, wasPlaying } = await contentAtRest(services);
      plays = wasPlaying;
      if (isOver) {
        if (plays) await services.session.play();
        return;
      }
      // The link opens a paused run.
      const resting = contentToShare({ ...content, playing: false });
      if (!carriesExactly(resting)) throw new Error("Something in this run cannot be written down exactly.");
      setSharing({ content: resting, fragment: `#${linkFragment(resting)}` });
    };
    prepare().catch((error: unknown) => {
      if (!isOver) setSharing({ problem: errorWords(error) });
    });
    return () => {
      isOver = true;
      if (plays) void services.session.play();
    };
  }, [services, runId]);
  return last?.of === runId ? last.sharing : undefined;
}

/** The dialog that shares the run at the present instant as a link, a QR code, a file or a picture. */
export default function ShareDialog() {
  const shared = useShared();
  const lesson = useView((state) => state.lesson);
  const isOpening = useView((state) => state.opening !== undefined);
  const [page, setPage] = useState(pageHere);
  if (shared === undefined || "problem" in shared) {
    const waiting = isOpening
      ? "This run is still being computed. The link appears when it is there."
      : "Writing the run down …";
    return (
      <DialogFrame title="Share this moment">
        <p role="status">{shared === undefined ? waiting : `This run cannot be shared: ${shared.problem}`}</p>
      </DialogFrame>
    );
  }
  const { content, fragment } = shared;
  const framed = targetOf(fragment, lesson);
  const isFile = new URL(page).protocol === "file:";
  const forPhones = targetOf(fragment, lesson, MOST_LETTERS - page.length);
  return (
    <DialogFrame
      title="Share this moment"
      description={`The link${framed.isLesson ? " to this moment" : ""} opens the run exactly as it stands at ${formatClock(content.place.at)}. It can go on from there.`}
      wide
    >
      {framed.isLesson ? (
        <LinkField
          address={`${page}${framed.rest}`}
          label={`Link to the ${lesson?.puzzle === undefined ? "lesson" : "puzzle"}`}
          note={`It opens ${framed.opens}.`}
        />
      ) : null}
      <LinkField
        address={`${page}${fragment}`}
        label={framed.isLesson ? "Link to this moment" : "Link"}
        note={isFile ? "It opens on this computer only, where this page is a file." : undefined}
        isMain={!framed.isLesson}
      />
      {isFile ? null : <FrameText address={`${page}${framed.rest}`} title={lesson?.title} opens={framed.opens} />}
      <div className="columns rows gap-4 tops">
        <PhoneCode page={page} onPage={setPage} target={forPhones} />
        <div className="rows starts">
          <p className="note">
            Run hash <span className="breaks mono">{content.place.hash}</span>
          </p>
          <Files content={content} page={page} />
          <RoomNote />
          <p className="note">
            The file is a scenario: drop it on this page, or run it without a browser, up to here and to this very hash,
            with <code className="breaks mono">npm run -s sim -- file.json</code>.
          </p>
          <VectorNote content={content} />
        </div>
      </div>
    </DialogFrame>
  );
}
