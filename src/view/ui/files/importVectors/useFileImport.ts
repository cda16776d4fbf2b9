/** The state machine of the import dialog. The file is parsed in a worker. */
import { useEffect, useRef, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import { baseName, type DataFileResult, type FileReading } from "../../../../data/fileReading.ts";
import { ordinal, type ReadProblem } from "../../../../data/readers/vectorTable.ts";
import { describeFileMismatch } from "../../../../data/scenarios/requiredDataFile.ts";
import { choicesIn, type FileChoices } from "../../../../model/protocol/dataset.ts";
import { formatCount } from "../../../store/format.ts";
import type { VectorImportRequest } from "../../../store/uiState.ts";
import { parseSameOriginUrl } from "../../shared/browser/pageUrl.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

interface Source {
  readonly file: Blob;
  readonly name: string;
}

/** Falls back to the undecoded name if the URL contains a stray percent sign. */
function fileNameFromUrl({ pathname }: URL): string {
  try {
    return baseName(decodeURIComponent(pathname));
  } catch {
    return baseName(pathname);
  }
}

/** Fetches a same-origin file, or returns an error message. */
async function fetchSource(address: string, signal: AbortSignal): Promise<Source | string> {
  const whole = parseSameOriginUrl(address);
  if (!whole.ok) return whole.problem;
  try {
    const answer = await fetch(whole.url, { signal });
    if (!answer.ok) return `There is no file at “${address}” (${answer.status}).`;
    return { file: await answer.blob(), name: fileNameFromUrl(whole.url) };
  } catch (error) {
    return `Could not load “${address}”: ${errorMessage(error)}`;
  }
}

/** A file that was read, with the lengths of its vectors before scaling. */
export type ParsedVectorFile = Extract<DataFileResult, { readonly ok: true }>;

/** An offer to retry a rejected file with different options. */
interface ReadingRemedy {
  readonly label: string;
  readonly choices: FileChoices;
}

export type ImportPhase =
  | { readonly kind: "choose"; readonly problem?: string; readonly remedies?: readonly ReadingRemedy[] }
  | { readonly kind: "reading"; readonly name: string; readonly share: number | undefined }
  /** The file's columns have to be named. If `columns` is empty, its encoding has to be chosen. */
  | { readonly kind: "columns"; readonly file: string; readonly problem: string; readonly columns: readonly string[] }
  | { readonly kind: "preview"; readonly read: ParsedVectorFile };

export interface FileImport {
  readonly phase: ImportPhase;
  readonly choices: FileChoices;
  readonly openFile: (file: File) => void;
  readonly openAddress: (address: string) => void;
  /** Reads the same file again with other choices. */
  readonly readAgain: (choices: FileChoices) => void;
  /** Ends any reading, and returns to choosing a file. */
  readonly cancel: () => void;
}

const NO_CHOICES: FileChoices = {};

/** Reads the file in `request`, or one that the user picks. Closing the dialog cancels the read. */
export function useFileImport(request: VectorImportRequest | undefined): FileImport {
  const { readFileInWorker } = useServices();
  const wanted = request?.wanted?.data;
  const [phase, setPhase] = useState<ImportPhase>({ kind: "choose" });
  const [choices, setChoices] = useState<FileChoices>(NO_CHOICES);
  const source = useRef<Source>(undefined);
  const reading = useRef<FileReading>(undefined);
  const fetching = useRef<AbortController>(undefined);

  const stop = () => {
    fetching.current?.abort();
    reading.current?.cancel();
    reading.current = undefined;
  };

  const read = async (file: Source, chosen: FileChoices) => {
    stop();
    source.current = file;
    setChoices(chosen);
    setPhase({ kind: "reading", name: file.name, share: undefined });
    const digest = wanted?.digest;
    const asked = digest === undefined ? chosen : { ...chosen, wanted: digest };
    const begun = readFileInWorker(file.file, file.name, asked, (share) => {
      if (reading.current === begun) setPhase({ kind: "reading", name: file.name, share });
    });
    reading.current = begun;
    const result = await begun.result;
    // This result is outdated if another file was chosen, or the reading was cancelled.
    if (reading.current !== begun) return;
    reading.current = undefined;
    if (!result.ok) {
      const { message, wantsEncoding = false, columns = wantsEncoding ? [] : undefined } = result.problem;
      if (columns !== undefined) setPhase({ kind: "columns", file: file.name, problem: message, columns });
      else setPhase({ kind: "choose", problem: message, remedies: suggestRemedies(result.problem, chosen) });
      return;
    }
    const other = wanted === undefined ? undefined : describeFileMismatch(wanted, result.table.data);
    setPhase(other === undefined ? { kind: "preview", read: result } : { kind: "choose", problem: other });
  };

  /** The choices for the first reading. A run that needs the vectors knows how its file was read. */
  const firstChoices = () => (wanted === undefined ? NO_CHOICES : choicesIn(wanted));

  const openFile = (file: File) => void read({ file, name: file.name }, firstChoices());

  const openAddress = async (address: string) => {
    stop();
    const controller = new AbortController();
    fetching.current = controller;
    setPhase({ kind: "reading", name: address, share: undefined });
    const fetched = await fetchSource(address, controller.signal);
    if (controller.signal.aborted) return;
    if (typeof fetched === "string") setPhase({ kind: "choose", problem: fetched });
    else await read(fetched, firstChoices());
  };

  const from = request?.from;
  // biome-ignore lint/correctness/useExhaustiveDependencies: what was asked for is read once, when the dialog opens
  useEffect(() => {
    if (from !== undefined) void (typeof from === "string" ? openAddress(from) : openFile(from));
    return stop;
  }, [from]);

  return {
    phase,
    choices,
    openFile,
    openAddress: (address) => void openAddress(address),
    readAgain: (chosen) => {
      if (source.current !== undefined) void read(source.current, chosen);
    },
    cancel: () => {
      stop();
      setPhase({ kind: "choose" });
    },
  };
}

function suggestRemedies(
  { samples = [], canLeaveOut = false }: ReadProblem,
  choices: FileChoices,
): readonly ReadingRemedy[] {
  const sampled = samples.map((sample) => ({
    label:
      "first" in sample
        ? `Import the first ${formatCount(sample.first)} rows`
        : `Import every ${ordinal(sample.every)} row`,
    choices: { ...choices, sample },
  }));
  const without = { label: "Skip these rows", choices: { ...choices, leavesOutNonFinite: true } };
  return canLeaveOut ? [...sampled, without] : sampled;
}
