/** The file to import, which the user picks or the page fetches from its own site. */
import { errorMessage } from "../../../../base/formatText.ts";
import { baseName } from "../../../../data/importing/fileReading.ts";
import { parseSameOriginUrl } from "../../shared/browser/pageUrl.ts";

export interface Source {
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
export async function fetchSource(address: string, signal: AbortSignal): Promise<Source | string> {
  const absolute = parseSameOriginUrl(address);
  if (!absolute.ok) return absolute.problem;
  try {
    const answer = await fetch(absolute.url, { signal });
    if (!answer.ok) return `There is no file at “${address}” (${answer.status}).`;
    return { file: await answer.blob(), name: fileNameFromUrl(absolute.url) };
  } catch (error) {
    return `Could not load “${address}”: ${errorMessage(error)}`;
  }
}
