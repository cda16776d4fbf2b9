// A question stays with its answer in every kind of FAQ, and a plain list stays one item on each line.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readImportFile } from "../../../src/data/importing/importFile.ts";
import { MAX_DOCUMENT_BYTES } from "../../../src/data/readers/documentSheet.ts";
import { FAQ_FILES, formatPairs, ITEMS, PAIRS, RECORDS } from "../../support/faqFiles.ts";

type Options = Parameters<typeof readImportFile>[2];

async function read(name: string, content: string | Uint8Array, options: Options = {}) {
  const result = await readImportFile(name, Buffer.from(content), options);
  if ("textFile" in result) return result.textFile;
  throw new Error(result.ok ? result.columnSummary : result.problem.message);
}

async function readTexts(name: string, content: string | Uint8Array, options: Options = {}) {
  return (await read(name, content, options)).texts;
}

describe.each(Object.entries(FAQ_FILES))("%s", (name, text) => {
  it.each(["\n", "\r\n", "\r"])("gives the same items in every encoding with %j", async (end) => {
    const content = text.replaceAll("\n", end);
    const utf16 = Buffer.from(`\ufeff${content}`, "utf16le");
    for (const bytes of [content, `\ufeff${content}`, utf16, Buffer.from(utf16).swap16()])
      expect(await readTexts(name, bytes)).toEqual(ITEMS);
    const windows = Buffer.from(content.replace("€", "\x80"), "latin1");
    await expect(read(name, windows)).rejects.toThrow("The file is not UTF-8 text.");
    expect(await readTexts(name, windows, { encoding: "windows-1252" })).toEqual(ITEMS);
  });

  it("gives the same items again from its source, and a sample of them", async () => {
    const { source, ids } = await read(name, text);
    expect(await read(name, text, { ...source, embedder: "lexical" })).toMatchObject({ ids, texts: ITEMS });
    expect(await readTexts(name, text, { sample: { every: 2 } })).toEqual([ITEMS[0], ITEMS[2]]);
  });
});

describe("Markdown", () => {
  const contents = formatPairs((question, _, number) => `${number}. [${question}](#q${number})`);
  const headings = formatPairs((question, answer) => `### ${question}\n${answer}\n`);

  it.each([
    ["groups", `# Help\n## Visits\n${headings}`],
    ["front matter and contents", `---\ntitle: Help\n---\n# Help\n## Contents\n${contents}\n\n${headings}`],
    ["underlined headings", formatPairs((question, answer) => `${question}\n-----\n${answer}\n`)],
    ["emphasis and links", formatPairs((q, a) => `## *${q}*\n> [${a}](https://example.org)\n\n[Top](#top)\n`)],
    ["bold questions", `# Help\n${formatPairs((q, a) => `**${q}**\n\n${a}\n`)}`],
    ["questions in italics", `## Visits\n${formatPairs((q, a) => `_${q}_\n\n> ${a}\n`)}`],
    ["code in a bold question", formatPairs((q, a) => `**${q.replace(/^\w+/, "`$&`")}**\n${a}\n`)],
    ["loosely typed headings", formatPairs((q, a, number) => `##${["", "\u00a0", " "][number - 1]}${q}\n${a}\n`)],
    ["answers that are links", formatPairs((question, answer) => `## ${question}\n[${answer}](#more)\n`)],
    [
      "a table below some text",
      `# Help\nRead this first.\n## All\n| Question | Answer |\n| - | - |\n${formatPairs((q, a) => `| ${q} | ${a} |`)}`,
    ],
    ["dashes directly below the answers", formatPairs((question, answer) => `## ${question}\n\n${answer}\n---`)],
    ["details", formatPairs((q, a) => `<details>\n<summary><b>${q}</b></summary>\n\n${a}\n</details>\n`)],
    ["a nested list", formatPairs((question, answer) => `- ${question}\n  - ${answer}`)],
    ["a table", `# Help\n\n| Question | Answer |\n| --- | --- |\n${formatPairs((q, a) => `| ${q} | ${a} |`)}`],
  ])("with %s", async (_, content) => {
    expect(await readTexts("faq.md", content)).toEqual(ITEMS);
  });

  it("is recognised in a .txt file, and names the titles that it leaves out", async () => {
    expect(await read("faq.txt", FAQ_FILES["faq.md"])).toMatchObject({
      texts: ITEMS,
      notes: ['Titles are not embedded: "Help".'],
    });
  });

  it("keeps subheadings, questions and code inside an answer", async () => {
    const content =
      "## How?\n### Linux\n**Root?** No.\n```sh\n# Run:\nsay '<b>x</b>';\n```\n## Why?\nSo.\n## Licence\nMIT";
    const texts = ["How?\nLinux\nRoot? No.\n# Run:\nsay '<b>x</b>';", "Why?\nSo.", "Licence\nMIT"];
    expect(await readTexts("a.md", content)).toEqual(texts);
  });

  it.each(["<name>-<title>.pdf", "<style>", "List<String>", '<iframe src="a">'])(
    "keeps %s and all that follows it",
    async (word) => {
      const texts = await readTexts("a.md", `## How?\nWrite ${word} there.\n## Why?\nSo.`);
      expect(texts).toEqual([`How?\nWrite ${word} there.`, "Why?\nSo."]);
    },
  );

  it("takes a bold statement for a heading, but not a bold answer or warning", async () => {
    const content = "**Is it free?**\n\n**Yes**\n\n**Never pay.**\n\n**I lost my card**\n\nCall us.\n\n**Why?**\n\nSo.";
    expect(await readTexts("a.md", content)).toEqual([
      "Is it free?\nYes\nNever pay.",
      "I lost my card\nCall us.",
      "Why?\nSo.",
    ]);
  });

  it("keeps a line in bold with the heading above it", async () => {
    const texts = await readTexts("a.md", "## Algebra\n**Room 4**\n\nRings.\n## Biology\nCells.\n\n**Call 555**");
    expect(texts).toEqual(["Algebra\nRoom 4\nRings.", "Biology\nCells.\nCall 555"]);
  });

  it("keeps the rows of a table between headings apart", async () => {
    const table = `| Question | Answer |\n| - | - |\n${formatPairs((q, a) => `| ${q} | ${a} |`)}`;
    const texts = await readTexts("a.md", `# FAQ\nRead this.\n## All\n${table}\n\n## Contact\nMail us.`);
    expect(texts.slice(0, 3)).toEqual(ITEMS);
  });

  it("keeps several nested answers with their question", async () => {
    const texts = await readTexts("a.md", "- When?\n  - Now.\n  - Later.\n- Where?\n  - Here.\n  - There.");
    expect(texts).toEqual(["When?\nNow.\nLater.", "Where?\nHere.\nThere."]);
  });

  it("does not take a first question for front matter", async () => {
    expect(await readTexts("a.md", "---\nQ: When?\nA: Now.\n---\nQ: Why?\nA: So.\n---")).toEqual([
      "Q: When?\nA: Now.",
      "Q: Why?\nA: So.",
    ]);
  });

  it("keeps headings that are no questions with their texts", async () => {
    const texts = ["Hours\nNine to five.", "Parking\nNone."];
    expect(await readTexts("a.md", "# Need help?\n## Hours\nNine to five.\n## Parking\nNone.")).toEqual(texts);
  });

  it("is refused past its limit", async () => {
    const section = `## Why?\n${"So. ".repeat(250)}\n`;
    await expect(read("a.md", section.repeat(MAX_DOCUMENT_BYTES / 1_000), { content: "texts" })).rejects.toThrow(
      "10 MB",
    );
  });
});

describe("plain text", () => {
  it.each([
    ["Q: ", "A: "],
    ["Q:\t", "A:\t"],
    ["Question 1. ", "Answer: "],
    ["Q-001. ", "A-001. "],
    ["问：", "答："],
    ["ถาม: ", "ตอบ: "],
    ["Q: ", ""],
    ["1. ", ""],
    ["", ""],
  ])("keeps %j with %j, with or without empty lines", async (questionLabel, answerLabel) => {
    const texts = PAIRS.map(([question, answer]) => `${questionLabel}${question}\n${answerLabel}${answer}`);
    for (const content of [texts.join("\n"), texts.join("\n\n"), texts.join("\n").replaceAll("\n", "\n\n")])
      for (const title of ["", "Our FAQ\n=======\n\n"])
        expect(await readTexts("a.txt", title + content)).toEqual(texts);
  });

  it.each([
    [["Q: I lost my card\nA: Call us.\nWhat next?\nWait.", "Q: Why\nA: So."]],
    [["1. I lost my card.\nI cannot pay.\nCall us.", "2. Why?\nSo.", "3. Fees\nNone."]],
    [["Q1 When?\nNow.\nOr later.", "Q2 Why?\nSo.\nThat is all.", "Q - Who?\nYou.\nOr I."]],
    [["When?\nAt nine.\nOr later?\nAt ten.", "Where?\nHere."]],
  ])("keeps the long answers in %j whole", async (texts) => {
    expect(await readTexts("a.txt", texts.join("\n\n"))).toEqual(texts);
  });

  it("joins a sentence that is wrapped, and keeps a long introduction", async () => {
    const introduction = "Please read these answers before you write to us. ".repeat(3).trim();
    const texts = await readTexts("a.txt", `${introduction}\nQ: Where?\nA: Park behind\nthe hall.`);
    expect(texts).toEqual([introduction, "Q: Where?\nA: Park behind the hall."]);
  });

  it.each(["Money\n-----", "MONEY"])("does not add the title %j to the answer above it", async (title) => {
    const texts = ["Q: When?\nA: In March.", "Q: How much?\nA: Ten euros."];
    expect(await readTexts("a.txt", texts.join(`\n\n${title}\n\n`))).toEqual(texts);
  });

  it("keeps answers of several paragraphs with questions that have no label", async () => {
    const texts = PAIRS.map(([question]) => `${question}\nThat depends on the day on which you come.\nAsk us.`);
    expect(await readTexts("a.txt", texts.join("\n").replaceAll("\n", "\n\n"))).toEqual(texts);
  });

  const products = Array.from({ length: 200 }, (_, row) => `Blue pen ${row}`);
  const messages = ["Where is my card?", "I lost my card.", "Can I pay?", "Is it free?", "It broke."].join("\n");

  it.each([
    ["a.txt", ["Q7 Audi floor mats", "A4 paper", "Q - Quebec", "R - Romeo"].join("\n")],
    ["a.txt", ["Q: When?", "A: Now.", ...products].join("\n")],
    ["a.txt", [messages, messages, messages].join("\n\n")],
    ["a.txt", "FRUIT\n\nApples\nPears\n\nVEGETABLES\n\nLeeks\nBeans"],
    ["a.md", ["# Products", "All that we sell.", "## Pens", ...products].join("\n")],
  ])("keeps each line of the list in %s, case %#", async (name, content) => {
    expect(await readTexts(name, content)).toEqual(content.split("\n").filter(Boolean));
  });

  it.each([
    ["short paragraphs", formatPairs((question) => `${question}\n\nAsk.\nOr call.\n`)],
    ["numbered steps", formatPairs((question, _, number) => `${number}. ${question}\nDo this:\n\n1. Ask.\n2. Wait.\n`)],
    ["capitals", formatPairs((question) => `${question}\n\nNONE\n`)],
  ])("keeps answers in %s with their questions", async (_, content) => {
    const texts = await readTexts("a.txt", content);
    expect([texts.length, texts.join("\n")]).toEqual([3, content.trim().replaceAll("\n\n", "\n")]);
  });

  it("keeps a wrapped question whole, but does not join questions in lower case to the answer above", async () => {
    const start = "Is it true that the library stays open all night during";
    const texts = await readTexts("a.txt", `${start}\nthe exams?\nyes it is true\nwhy?\nfor you\nwhere?\nhere`);
    expect(texts).toEqual([`${start} the exams?\nyes it is true`, "why?\nfor you", "where?\nhere"]);
  });

  it("does not let one labelled question swallow the others", async () => {
    expect(await readTexts("a.txt", `Q: Why?\nA: So.\n${ITEMS.join("\n")}`)).toEqual(["Q: Why?\nA: So.", ...ITEMS]);
  });

  it("removes the markup in an answer", async () => {
    expect(await readTexts("a.txt", "Q: When?\nA: At <b>nine</b>.")).toEqual(["Q: When?\nA: At nine."]);
  });

  it("leaves a list of questions and statements as one item on each line", async () => {
    const list = fc.noBias(fc.array(fc.constantFrom("Where is my card?", "I lost my card."), { minLength: 20 }));
    const layout = fc.record({ isNumbered: fc.boolean(), gap: fc.constantFrom("\n", "\n\n") });
    await fc.assert(
      fc.property(list, layout, async (sentences, { isNumbered, gap }) => {
        const lines = sentences.map((text, index) => (isNumbered ? `${index + 1}. ${text}` : text));
        expect(await readTexts("a.txt", lines.join(gap))).toEqual(lines);
      }),
      { seed: 11 },
    );
  });

  it.each<Options>([{ queries: true }, { separator: "\t" }, { textVersion: 1 }])(
    "is read by line with %j",
    async (options) => {
      expect(await readTexts("a.txt", "Q: When?\nA: At nine.", options)).toEqual(["Q: When?", "A: At nine."]);
    },
  );
});

describe("JSON", () => {
  const [first, second, third] = RECORDS;
  const description = "A description that is much longer than all the questions of its group. ".repeat(5);
  const articles = PAIRS.map(([title, body]) => ({ title, body }));

  it.each([
    [
      "a dictionary of groups",
      { visits: { description, faqs: [first, second] }, travel: { description, faqs: [third] } },
    ],
    ["groups of any depth", [{ description, faqs: [first], parts: [{ description, faqs: [second, third] }] }]],
    ["empty groups", [{ faqs: [first], parts: [{ faqs: [second] }, { faqs: [] }, { faqs: [] }] }, { faqs: [third] }]],
    ["dictionaries of questions", { visits: { q1: first, q2: second }, travel: { q3: third } }],
    ["groups about products", { visits: [first], "our products": [second], price: { faqs: [third] } }],
    [
      "categories of products",
      { categories: articles.map((row) => ({ description, products: [{ ...row, price: 5 }] })) },
    ],
    ["a single group", [{ title: "Visits", description, faqs: RECORDS }]],
    [
      "groups of articles",
      { sections: articles.map((article) => ({ name: "Visits", description, posts: [article] })) },
    ],
    ["intents with texts", { intents: PAIRS.map(([text, answer]) => ({ text: [text], responses: [answer] })) }],
    [
      "a dictionary of intents",
      Object.fromEntries(PAIRS.map(([q, a], at) => [`t${at}`, { patterns: [q], responses: [a] }])),
    ],
    [
      "products with reviews",
      articles.map((article) => ({ ...article, reviews: [{ title: "Good", text: description }] })),
    ],
    ["products with prices and questions", articles.map((article) => ({ ...article, price: 5, faqs: RECORDS }))],
    ["records with one example each", articles.map((article) => ({ ...article, example: first }))],
    [
      "pages with children",
      { pages: articles.map((article) => ({ ...article, children: [{ title: "A", text: "B c" }] })) },
    ],
    ["a few products with questions", articles.map((article, at) => ({ ...article, faqs: at ? [] : RECORDS }))],
    ["the result of a query to Chroma", { ids: [["a", "b", "c"]], documents: [ITEMS], distances: [[0.1, 0.25, 0.7]] }],
  ])("with %s", async (_, value) => {
    const { texts, notes } = await read("a.json", JSON.stringify(value));
    expect(texts).toEqual(ITEMS);
    expect(notes.join()).not.toContain("Other tables");
  });

  it("prefers a large table to a few grouped questions beside it", async () => {
    const courses = Array.from({ length: 50 }, (_, row) => ({ title: `Course ${row}`, body: `Room ${row} at nine` }));
    const file = { data: { courses, faq: { visits: { faqs: [first] }, travel: { faqs: [third] } } } };
    expect(await readTexts("a.json", JSON.stringify(file))).toHaveLength(50);
  });

  it("keeps the questions that have no answer yet", async () => {
    const open = [
      { question: "Why?", answer: "" },
      { question: "Who?", answer: null },
    ];
    const groups = [
      { description, faqs: [first, ...open] },
      { description, faqs: [second] },
    ];
    expect(await readTexts("a.json", JSON.stringify(groups))).toEqual([ITEMS[0], "Why?", "Who?", ITEMS[1]]);
  });

  it("keeps the title of an intent as its name", async () => {
    const intents = [
      { title: "Hours", examples: ["When?"], answer: "At nine." },
      { title: "Fees", answer: "None." },
    ];
    expect(await readTexts("a.json", JSON.stringify(intents))).toEqual(["Hours\nWhen?\nAt nine.", "Fees\nNone."]);
  });

  it("says that the groups are not searched, and embeds them on request", async () => {
    const text = FAQ_FILES["groups.json"];
    expect((await read("a.json", text)).notes).toEqual(["The names and descriptions of the groups are not embedded."]);
    expect(await readTexts("a.json", text, { textColumn: "description" })).toHaveLength(2);
  });

  it("keeps Chroma's ids, and calls none of its lists left out", async () => {
    expect(await read("a.json", FAQ_FILES["chroma.json"])).toMatchObject({
      ids: ["opening hours", "food", "parking"],
      columnSummary: 'Ids: "ids". Embedded texts: "documents".',
      notes: [],
    });
  });
});

describe.each([
  [
    "Thai",
    "หัวข้อ,รายละเอียด",
    ["ห้องสมุดเปิดกี่โมง,วันธรรมดาเริ่มเก้านาฬิกาและวันเสาร์เริ่มสิบนาฬิกา", "พิมพ์รายงานได้ที่ไหน,มีสองเครื่องอยู่ชั้นสองข้างลิฟต์ตัวใหญ่"],
  ],
  ["Chinese", "咨询,内容", ["图书馆几点开门？,工作日早上九点开门。", "在哪里可以打印？,二楼电梯旁边可以打印。"]],
  ["Chinese with short answers", "问题,答案", ["图书馆周六开门吗？,开门", "阅览室可以吃零食吗？,不行"]],
])("%s", (_, header, rows) => {
  const texts = rows.map((row) => row.replace(",", "\n"));

  it("keeps both columns of a table, with or without its header", async () => {
    for (const top of [`${header}\n`, `FAQ,\n${header}\n`])
      expect(await readTexts("a.csv", top + rows.join("\n"))).toEqual(texts);
    if (header !== "问题,答案") expect(await readTexts("a.csv", rows.join("\n"))).toEqual(texts);
  });

  it("does not take the questions of a dictionary for ids", async () => {
    expect(await readTexts("a.json", JSON.stringify(Object.fromEntries(rows.map((row) => row.split(",")))))).toEqual(
      texts,
    );
  });
});

it.each([
  ["よくある質問,2026年版\n質問,回答\n", "何時に開きますか,九時に開きます\n駐車場はありますか,建物の裏にあります"],
  ["", "营业时间,九点到五点\n退货政策,收到商品之后七天之内可以退货\n配送范围,全国各个地区都可以送货上门"],
])("tells the titles %j from the rows", async (titles, rows) => {
  expect(await readTexts("a.csv", titles + rows)).toEqual(rows.split("\n").map((row) => row.replace(",", "\n")));
});

it.each([",", ";", "\t"])("reads HTML in a table with %j and title rows, and says so", async (separator) => {
  const table = FAQ_FILES["html.csv"].replace(/(?<=Title|\?),/g, separator);
  for (const title of ["", "Export of our shop\n\n", `Products${separator}\n${separator}\n`]) {
    const { texts, notes } = await read("a.csv", title + table);
    expect(texts).toEqual(ITEMS);
    expect(notes).toContain("HTML markup was removed from 3 rows.");
  }
});

it("does not take a column of empty lists for an embedding", async () => {
  const { texts, notes } = await read("a.csv", "Name,old_stock,keywords,new_stock\nBlue mug,3,[],3\nRed cap,17,,17");
  expect(texts).toEqual(["Blue mug", "Red cap"]);
  expect(notes.join()).not.toContain("own vectors");
});
