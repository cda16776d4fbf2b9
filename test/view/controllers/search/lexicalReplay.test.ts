// Replaying a run with lexical embeddings, from which it can migrate to semantic embeddings.
import { beforeAll, expect, it } from "vitest";
import { clientId, clientIds } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetForWorkload } from "../../../../src/data/datasets/dataset.ts";
import { embedProduct, embedQuery } from "../../../../src/data/datasets/embedQuery.ts";
import { loadWordTable } from "../../../../src/data/wordVectors/wordTable.ts";
import { firstPageRun } from "../../../../src/model/protocol/config/defaults.ts";
import { tryCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import {
  describeDroppedSearches,
  replayWithLexicalEmbeddings,
  withLexicalEmbeddings,
} from "../../../../src/view/controllers/search/lexicalReplay.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";

beforeAll(loadWordTable);

it("replays the user's commands with lexical embeddings, then migrates to semantic embeddings", async () => {
  const page = await createHeadlessPage();
  const own = {
    kind: "product",
    name: "Quiet hat",
    description: "Keeps ears warm",
    category: "Clothing",
    priceCents: 900,
  } as const;
  const [meaning, both] = (["meaning", "letters"] as const).map((embedding) => {
    const embedded = embedProduct(own.name, own.description, own.category, embedding);
    if (!embedded.ok) throw new Error(embedded.message);
    return embedded.vector;
  });
  await page.session.open({ config: firstPageRun(7), commands: [] }, seconds(4));
  await page.session.pause();
  const draft = { kind: "put", id: "my-hat", values: meaning ?? new Float32Array(), payload: own } as const;
  expect(await tryCommand(page, { kind: "write", client: clientId(1), draft })).toMatchObject({ isAccepted: true });
  await replayWithLexicalEmbeddings(page);
  const { inputs, at } = await page.session.inputs();
  expect(at).toBe(seconds(4));
  expect(inputs.config.workload.embedding).toBe("letters");
  expect(inputs.commands).toMatchObject([{ command: { draft: { id: "my-hat", values: both } } }]);
  expect(page.store.getState().branches).toMatchObject([
    { inputs: { config: { workload: { embedding: "meaning" } } } },
  ]);
  const changed = await page.session.command({ kind: "reembed", clients: clientIds(3), perSecond: 100 });
  expect(changed).toMatchObject({ isAccepted: true });
});

it("re-embeds searches lexically and drops those without text", () => {
  const vectorOf = (text: string, embedding: "meaning" | "letters") => {
    const embedded = embedQuery("products", text, embedding);
    if (!embedded.ok) throw new Error(embedded.message);
    return embedded.vector;
  };
  const [meaning, both] = (["meaning", "letters"] as const).map(
    (embedding) =>
      datasetForWorkload({ dataset: "products", embedding }).items[5]?.drafts[0]?.embedding ?? new Float32Array(),
  );
  const asked = [vectorOf("warm hat", "meaning"), meaning, vectorOf("never typed here", "meaning")];
  const commands = asked.map((values = new Float32Array(), at) => ({
    at: seconds(at + 1),
    command: { kind: "search", client: clientId(1), values, k: 5, ...(at === 0 ? { text: "warm hat" } : {}) } as const,
  }));
  const inputs = { config: firstPageRun(7), commands };
  const searches = withLexicalEmbeddings(inputs).commands.map(({ command }) => command);
  expect(searches).toEqual([
    { ...commands[0]?.command, values: vectorOf("warm hat", "letters") },
    { ...commands[1]?.command, values: both },
  ]);
  expect(describeDroppedSearches(inputs, withLexicalEmbeddings(inputs))).toContain("no longer available");
});
