/** Opens files that the user picks or drops. */

import { peekText } from "../../../../data/formats/textDecoder.ts";
import { detectUnsupportedFormat } from "../../../../data/readers/unsupportedFormats.ts";
import { decodeTextFile } from "../../../../data/scenarios/parsing/fileText.ts";
import { SCENARIO_FORMAT } from "../../../../data/scenarios/schema.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { VectorImportRequest } from "../../../store/layout/dialogs.ts";
import { describeOversizedFile, MAX_SCENARIO_BYTES } from "../../files/scenarios/scenarioFiles.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { openScenario } from "../../teaching/lessons/openScenario.ts";
import { openSharedRun } from "./runContent.ts";

/** Matches a scenario's `format` field, but not the same text escaped inside a string in a vector file. */
const SCENARIO_FORMAT_PATTERN = new RegExp(String.raw`\bformat\b[^\\]{1,200}?${SCENARIO_FORMAT}`);

/** A large file is recognised by this much of each end, because its `format` may follow its actions. */
const SAMPLE_BYTES = 2_000_000;

/** True if the file is meant to be a scenario, in JSON or YAML. */
async function looksLikeScenario(file: File): Promise<boolean> {
  const sample = new Blob([file.slice(0, SAMPLE_BYTES), file.slice(Math.max(SAMPLE_BYTES, file.size - SAMPLE_BYTES))]);
  const bytes = new Uint8Array(await sample.arrayBuffer());
  const text = peekText(bytes);
  return (/^\W*[{/#]/.test(text) || detectUnsupportedFormat(bytes) === "YAML") && SCENARIO_FORMAT_PATTERN.test(text);
}

/** Keeps the request of a run that is waiting for its file. */
function openImportDialog({ store }: AppServices, from: NonNullable<VectorImportRequest["from"]>): void {
  const { openDialog, dialog } = store.getState();
  openDialog({ kind: "load", request: { ...(dialog?.kind === "load" && dialog.request), from } });
}

/**
 * Opens a file by its content, whatever its name. A scenario starts a new run, and anything else goes to the vector
 * import dialog.
 */
export async function openFile(services: AppServices, file: File): Promise<void> {
  await notifyOnError(services, async () => {
    const { notify } = services.store.getState();
    if (!(await looksLikeScenario(file))) return openImportDialog(services, file);
    if (file.size > MAX_SCENARIO_BYTES) return notify(describeOversizedFile(file.name));
    const text = decodeTextFile(new Uint8Array(await file.arrayBuffer()));
    if (!text.ok) return notify(`“${file.name}” cannot be opened: ${text.problem}.`);
    return openScenario(services, text.value, file.name, { openSharedRun });
  });
}

/** Opens files dropped anywhere on the page. Returns a function that removes the listeners. */
export function installFileDrop(services: AppServices): () => void {
  const root = document.documentElement;
  const hasFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes("Files") === true;
  const onDragOver = (event: DragEvent) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    root.dataset.dropping = "";
  };
  const leave = (event: DragEvent) => {
    if (event.relatedTarget === null) delete root.dataset.dropping;
  };
  const drop = (event: DragEvent) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    delete root.dataset.dropping;
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    const entry = [...(event.dataTransfer?.items ?? [])].find(({ kind }) => kind === "file")?.webkitGetAsEntry();
    if (entry?.isDirectory) openImportDialog(services, { folder: file.name });
    else void openFile(services, file);
  };
  const lifetime = new AbortController();
  const { signal } = lifetime;
  window.addEventListener("dragover", onDragOver, { signal });
  window.addEventListener("dragleave", leave, { signal });
  window.addEventListener("drop", drop, { signal });
  return () => lifetime.abort();
}
