import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";

export const FAQ = `id,question,answer
password,How do I reset my password?,Use the link on the sign-in page.
refund,When will I get my refund?,Within five working days.
delivery,How long does delivery take?,Parcels arrive in two days.
`;

export const PRICES = "name,price,rating\nMango pickle,3.5,4.1\nWooden broom,7,4.4\nGreen tea,12.9,3.8\n";

/** Creates a folder for the current test, with the fixtures, faq.csv, prices.csv and `files`. */
export function createTextFolder(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "texts-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(import.meta.dirname, "fixtures"), folder, { recursive: true });
  for (const [name, text] of Object.entries({ "faq.csv": FAQ, "prices.csv": PRICES, ...files }))
    writeFileSync(join(folder, name), text);
  return folder;
}

/** For the rest of the current test, commands find only `files` in the model's folder. */
export function hideModel(files: Readonly<Record<string, string>> = {}): void {
  vi.stubEnv("REPLICASCOPE_MODEL_DIR", createTextFolder(files));
  onTestFinished(() => void vi.unstubAllEnvs());
}
