/** Opens files that the user picks or drops. */

import { peekText } from "../../../../data/formats/textDecoder.ts";
import { detectUnsupportedFormat } from "../../../../data/readers/unsupportedFormats.ts";
import { decodeTextFile } from "../../../../data/scenarios/parsing/fileText.ts";
import { SCENARIO_FORMAT } from "../../../../data/scenarios/schema.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { VectorImportRequest } from "../../../store/layout/dialogs.ts";
import { MAX_SCENARIO_BYTES } from "../../files/scenarios/scenarioFiles.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { openScenario } from "../../teaching/lessons/openScenario.ts";

/** Matches a scenario's `format` field, but not the same text escaped inside a string in a vector file. */
const SCENARIO_FORMAT_PATTERN = new RegExp(String.raw`\bformat\b[^\\]{1,200}?${SCENARIO_FORMAT}`);

/** True if the file is meant to be a scenario, in JSON or YAML. */
function looksLikeScenario(bytes: Uint8Array): boolean {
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
    const bytes = file.size <= MAX_SCENARIO_BYTES ? new Uint8Array(await file.arrayBuffer()) : undefined;
    if (bytes === undefined || !looksLikeScenario(bytes)) return openImportDialog(services, file);
    const text = decodeTextFile(bytes);
    if (!text.ok) return notify(`“${file.name}” cannot be opened: ${text.problem}.`);
    return openScenario(services, text.value, file.name);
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
