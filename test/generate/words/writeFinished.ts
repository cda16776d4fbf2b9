/** `npx tsx test/generate/words/writeFinished.ts`: writes `data/words/shop.json` and `questions.json`, as README.md says. */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { finishedTexts } from "./finishedTexts.ts";

const { shop, questions } = await finishedTexts();

function write(url: URL, content: unknown): void {
  writeFileSync(fileURLToPath(url), `${JSON.stringify(content, null, 2)}\n`);
}

write(new URL("../../../src/data/words/shop.json", import.meta.url), shop);
write(new URL("../../../src/data/words/questions.json", import.meta.url), questions);
