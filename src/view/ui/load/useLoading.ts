/** The state of the dialog that loads a file of vectors, which is read in another thread. */
import { useEffect, useRef, useState } from "react";
import { errorWords } from "../../../base/wording.ts";
import { ordinal, type ReadProblem } from "../../../data/readers/table.ts";
import { baseName, type DataFileResult, type FileReading } from "../../../data/reading.ts";
import { otherFileProblem } from "../../../data/scenarios/wantedData.ts";
import { choicesIn, type FileChoices } from "../../../model/protocol/dataset.ts";
import { count } from "../../store/format.ts";
import type { LoadRequest } from "../../store/interfaceState.ts";
import { useServices } from "../appContext.ts";
import { ownAddress } from "../ownAddress.ts";

interface Source {
  readonly file: Blob;
  readonly name: string;
}

/** The name of the file at an address. The address may contain a percent sign that is not part of a code. */
function nameIn({ pathname }: URL): string {
  try {
    return baseName(decodeURIComponent(pathname));
  } catch {
    return baseName(pathname);
  }
}

/** The file at an address on this site, or the problem with it. */
async function fetchSource(address: string, signal: AbortSignal): Promise<Source | string> {
  const whole = ownAddress(address);
  if (!whole.ok) return whole.problem;
  try {
    const answer = await fetch(whole.url, { signal });
    if (!answer.ok) return `There is no file at “${address}” (${answer.status}).`;
    return { file: await answer.blob(), name: nameIn(whole.url) };
  } catch (error) {
    return `“${address}” cannot be fetched: ${errorWords(error)}`;
  }
}

/** A file that was read, with the lengths of its vectors before scaling. */
export type ReadFile = Extract<DataFileResult, { readonly ok: true }>;

/** A button that reads a refused file in another way. */
interface ReadingRemedy {
  readonly label: string;
  readonly choices: FileChoices;
}

export type Phase =
  | { readonly kind: "choose"; readonly problem?: string; readonly remedies?: readonly ReadingRemedy[] }
  | { readonly kind: "reading"; readonly name: string; readonly share: number | undefined }
  /** The file's columns have to be named. If `columns` is empty, its encoding has to be chosen. */
  | { readonly kind: "columns"; readonly file: string; readonly problem: string; readonly columns: readonly string[] }
  | { readonly kind: "preview"; readonly read: ReadFile };

export interface Loading {
  readonly phase: Phase;
  readonly choices: FileChoices;
  readonly openFile: (file: File) => void;
  readonly openAddress: (address: string) => void;
  /** Reads the same file again with other choices. */
  readonly readAgain: (choices: FileChoices) => void;
  /** Ends any reading, and returns to choosing a file. */
  readonly cancel: () => void;
}

const NO_CHOICES: FileChoices = {};

/** Reads the file in `request`, or one that the person chooses. Reading is cancelled when the dialog closes. */
export function useLoading(request: LoadRequest | undefined): Loading {
  const { readElsewhere } = useServices();
  const wanted = request?.wanted?.data;
  const [phase, setPhase] = useState<Phase>({ kind: "choose" });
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
    const begun = readElsewhere(file.file, file.name, asked, (share) => {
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
      else setPhase({ kind: "choose", problem: message, remedies: remediesOf(result.problem, chosen) });
      return;
    }
    const other = wanted === undefined ? undefined : otherFileProblem(wanted, result.table.data);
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

function remediesOf(
  { samples = [], canLeaveOut = false }: ReadProblem,
  choices: FileChoices,
): readonly ReadingRemedy[] {
  const sampled = samples.map((sample) => ({
    label: "first" in sample ? `Take the first ${count(sample.first)} rows` : `Take every ${ordinal(sample.every)} row`,
    choices: { ...choices, sample },
  }));
  const without = { label: "Leave such rows out", choices: { ...choices, leavesOutNonFinite: true } };
  return canLeaveOut ? [...sampled, without] : sampled;
}
