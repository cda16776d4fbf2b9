// Files are read as texts or as vectors, in the forms in which people save them.
import * as fc from "fast-check";
import { gzipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { readDataFile } from "../../../src/data/importing/dataFile.ts";
import { readImportFile } from "../../../src/data/importing/importFile.ts";
import { saveWithVectors } from "../../../src/data/importing/savedVectors.ts";
import { MAX_TOTAL_CHARACTERS } from "../../../src/data/readers/textRows.ts";
import { MAX_ROWS, type ReadProblem } from "../../../src/data/readers/vectorTable.ts";
import { lexicalEmbedder } from "../../../src/data/texts/textEmbedder.ts";
import { embedTextFile, type TextFile } from "../../../src/data/texts/textFile.ts";
import { tableWriters, vectors, words } from "../readers/tableWriters.ts";

type Options = Parameters<typeof readImportFile>[2];
type Content = string | Uint8Array;

const SEEDED = { seed: 7, numRuns: 150 };
const FAQ = "id,question,answer\n7,When do you open?,At nine.\n9,Is there parking?,Behind the hall.\n";
const FAQ_TEXTS = ["When do you open?\nAt nine.", "Is there parking?\nBehind the hall."];
const PRICES = "name,price,rating\nWool socks,9.50,4.5\nTin opener,24.00,3.9\n";

function read(name: string, content: Content, options: Options = {}): ReturnType<typeof readImportFile> {
  return readImportFile(name, Buffer.from(content), options);
}

async function readAsTexts(name: string, content: Content, options: Options = {}): Promise<TextFile> {
  const result = await read(name, content, options);
  if ("textFile" in result) return result.textFile;
  throw new Error(result.ok ? result.columnSummary : result.problem.message);
}

async function readProblem(name: string, content: Content, options: Options = {}): Promise<ReadProblem | undefined> {
  const result = await read(name, content, options);
  return result.ok ? undefined : result.problem;
}

describe.each(Object.entries(tableWriters))("%s", (_, write) => {
  const question = words.map((word) => `Where is the ${word}?`);
  const answer = words.map((word) => `Outside, where the ${word} lives.`);

  it("gives questions with their answers, also compressed", async () => {
    const { name, bytes } = write({ question, answer });
    const expected = {
      ids: Object.keys(words),
      texts: question.map((text, at) => `${text}\n${answer[at]}`),
      source: { textColumn: "question+answer" },
    };
    expect(await readAsTexts(name, bytes)).toMatchObject(expected);
    expect(await readAsTexts(`${name}.gz`, gzipSync(bytes))).toMatchObject(expected);
  });

  it("takes real ids and a sample", async () => {
    const { name, bytes } = write({ question, id: words });
    expect((await readAsTexts(name, bytes, { sample: { every: 4 } })).ids).toEqual(["ant", "eel", "ibis"]);
    expect((await readAsTexts(name, bytes, { sample: { first: 2 } })).ids).toEqual(["ant", "bee"]);
  });

  it("proposes texts instead of prices", async () => {
    const { name, bytes } = write({
      title: question,
      price: words.map((_, at) => at + 9.5),
      rating: words.map(() => 4.5),
    });
    const message = "The numbers in columns price, rating do not look like an embedding.";
    const note =
      "Not embedded, so not searchable: price, rating. Numbers such as prices are not taken for an embedding.";
    expect(await readAsTexts(name, bytes)).toMatchObject({ texts: question, notes: [note] });
    expect(await readDataFile(name, bytes, {})).toMatchObject({ doubt: { message, textColumn: "title" } });
  });

  it("prefers an embedding unless texts are requested", async () => {
    const { name, bytes } = write({ id: words, question, answer, embedding: vectors });
    expect(await read(name, bytes)).toEqual(await readDataFile(name, bytes, {}));
    expect((await readAsTexts(name, bytes, { textColumn: "answer" })).texts).toEqual(answer);
    expect(await read(name, bytes, { textColumn: "answer", vectorColumns: "embedding" })).toMatchObject({
      table: { texts: answer },
    });
  });
});

describe("layouts", () => {
  const pairs = FAQ_TEXTS.map((text) => text.split("\n"));
  const records = pairs.map(([q, a]) => ({ q, a }));

  it.each([
    ["a.csv", `Our FAQ, 2024\n\n${FAQ}`],
    ["a.csv", `Questions,,\n,,\n${FAQ}`],
    ["a.csv", `sep=;\n${FAQ.replaceAll(",", ";")}`],
    ["a.csv", FAQ.replace("id", "#")],
    ["a.csv", FAQ.replaceAll(",", ", ")],
    ["a.csv", FAQ.replace("question,answer", "Course Title,Course Description")],
    ["a.txt", FAQ.replaceAll(",", "\t")],
    ["a.txt", FAQ],
    ["a.txt", FAQ.replaceAll(",", ", ")],
    ["a.csv", FAQ.replace("question,answer", "Question (EN),Answer (EN)")],
    ["a.csv", FAQ.replace("question", "customer_question")],
    ["a.csv", pairs.join("\n")],
    ["a.csv", `Course,Syllabus,Lecturer\n${pairs.join(",Meier\n")},Kurz`],
    ["a.json", JSON.stringify({ cats: records.map((row) => ({ name: "Visits", faqs: [row] })) })],
    ["a.json", JSON.stringify(pairs.map(([question, text]) => ({ question, answer: [text] })))],
    ["a.json", JSON.stringify(pairs.map(([question, html]) => ({ question, answer: { html } })))],
    ["a.jsonl", records.map((row) => JSON.stringify(row)).join("\n")],
    ["a.json", JSON.stringify(FAQ_TEXTS)],
    ["a.json", JSON.stringify({ opening: [records[0]], travel: [records[1]] })],
    ["a.json", JSON.stringify(Object.fromEntries(pairs))],
    ["a.json", JSON.stringify({ first: records[0], second: records[1] })],
    ["a.json", JSON.stringify({ title: "FAQ", page: 1, total: 2, items: records })],
    ["a.json", JSON.stringify([{ section: "Visits", entries: records }])],
  ])("reads %s: %j", async (name, content) => {
    expect((await readAsTexts(name, content)).texts).toEqual(FAQ_TEXTS);
  });

  it.each([
    "Wool socks\nTin opener",
    "text\nWool socks\nTin opener",
    'Our shop\n\nname\n"Wool socks"\nTin opener',
    "Wool socks,9.50,4.5\nTin opener,24.00,3.9",
    "text,category\nWool socks,clothes_and_shoes\nTin opener,kitchen_and_home",
    "description,attack vector\nWool socks,Network\nTin opener,Physical",
    "name;price\nWool socks;9,50\nTin opener;24,00",
    "Artikel;Netto;Brutto\nWool socks;9,50;11,30\nTin opener;24,00;28,56",
    "name,price,rating\nWool socks,$9.50,4.5\nTin opener,€24,",
    PRICES.replace("24.00", ""),
    "title,isbn10,isbn13\nWool socks,441013597,9780441013593\nTin opener,141439580,9780141439587",
    "title,time\nWool socks,9.00 - 10.30\nTin opener,11.00 - 12.30",
  ])("finds the names in %j", async (content) => {
    expect(await readAsTexts("a.csv", content)).toMatchObject({ ids: ["0", "1"], texts: ["Wool socks", "Tin opener"] });
  });

  it("finds the header of a timetable, and says what is not searched", async () => {
    const content = "Spring,,\nModule,Lecturer,Room\nAlgebra,Dr Ann Meier,B12\n,,\nBiology,Prof Kurz,Main hall";
    expect(await readAsTexts("a.csv", content)).toMatchObject({
      texts: ["Algebra", "Biology"],
      notes: [
        "1 row without text is left out: line 4.",
        '"Spring" above the table is left out.',
        "Not embedded, so not searchable: Lecturer, Room.",
      ],
    });
  });

  it("tells instructions from SQL in a text file", async () => {
    expect((await readAsTexts("a.txt", "Create table of contents;\nInsert into the slot;")).texts).toHaveLength(2);
    expect((await readProblem("a.txt", "CREATE TABLE faq (\n  body text\n);"))?.message).toContain("is SQL");
  });

  it("joins lists of strings, and counts unreadable cells", async () => {
    const rows = [["By card", "or cash"], { text: "Online" }, "Later", null].map((answer) => ({ q: "How?", answer }));
    expect(await readAsTexts("a.json", JSON.stringify(rows))).toMatchObject({
      texts: ["How?\nBy card\nor cash", "How?", "How?\nLater", "How?"],
      notes: [
        expect.stringContaining("1 cell could not be read as text, first in row 2"),
        "Not embedded, so not searchable: answer.text.",
      ],
    });
  });

  it.each([
    "Price,Ten euros a month\nShipping,Free over fifty euros",
    "A,Intro to programming\nB,Data structures",
    "Location,Main street\nParking,Behind the building",
    "Algebra\nBiology\nTime\nMachine learning\nOperating systems",
    "Algebra\nSummary\nMachine learning\nOperating systems",
  ])("finds no header in %j", async (content) => {
    expect((await readAsTexts("a.csv", content)).texts).toEqual(
      content.split("\n").map((row) => row.replace(",", "\n")),
    );
  });

  it.each([
    ["Name,Corner shop\nParking,Behind the building", /read as the header/],
    ['id\ttext\n1\t"Hello there\n2\tsecond row\n3\tsize 5"\n4\tlast one', /line 2.*stray quote/],
    ['id,text\n1,"Hello there\nWell, goodbye"', /^$/],
  ])("notes what is uncertain in %j", async (content, note) => {
    expect((await readAsTexts("a.csv", content)).notes.join()).toMatch(note);
  });

  it("never splits the lines of plain text", async () => {
    const line = fc.constantFrom(
      "Hello, world",
      '"Yes," she said',
      '"Unclosed quote',
      "[1] Smith and Jones",
      "[Intro]",
      "{name}: welcome",
      "# A heading",
      "Q: When?",
      "We sold 1,200 units",
      "Route 66",
      "What is a vector",
      "one; two",
      "Create table of contents",
      "Create table of contents;",
      "Insert into the slot;",
      "Name, title, description",
      "It costs 9.50, or 8.25 each",
    );
    await fc.assert(
      fc.property(fc.array(line, { minLength: 1, maxLength: 6 }), async (lines) => {
        expect(await readAsTexts("a.txt", lines.join("\n"))).toMatchObject({ texts: lines, columns: [] });
      }),
      SEEDED,
    );
  });

  it("keeps the sentences of a single column whole", async () => {
    const lines = ["Hello, how are you?", "Fine, thanks", "We sold 1,200 units"];
    for (const header of ["", "question\n"])
      for (const rows of [lines, lines.map((line) => `"${line}"`)])
        expect((await readAsTexts("a.csv", header + rows.join("\n"))).texts).toEqual(lines);
  });

  it.each(["\n", "\r\n", "\r"])("gives the same texts in every encoding with %j", async (end) => {
    const text = 'title;body\nCafé;"Costs €2\n\n\nor less"\n'.replaceAll("\n", end);
    const windows = Buffer.from(text.replace("€", "\x80"), "latin1");
    const expected = ["Café\nCosts €2\n\n\nor less"];
    for (const content of [text, `\ufeff${text}`, Buffer.from(`\ufeff${text}`, "utf16le")])
      expect((await readAsTexts("a.csv", content)).texts).toEqual(expected);
    expect(await readProblem("a.csv", windows)).toMatchObject({ wantsEncoding: true });
    expect((await readAsTexts("a.csv", windows, { encoding: "windows-1252" })).texts).toEqual(expected);
  });

  it.each([
    [`${FAQ}3,Why?,Well, because\n`, /line 4.*4 columns.*double quotes/],
    [`${FAQ}3,Why?,"Because\n`, /never closed/],
    [FAQ.replace("At", '"At'), /never closed/],
    ['text\n"Wool socks\nTin opener', /never closed/],
    ["question,answer\n", /header/],
    ["{\\rtf1\\ansi\nHello there}", /RTF.*plain text/],
  ])("names the fault in %j", async (content, message) => {
    expect((await readProblem("a.csv", content))?.message).toMatch(message);
  });

  it.each([
    [`${FAQ}\n,,\n3,?!,\n4,Why?,So.\n\n`, "3 rows without text are left out; the first is line 4."],
    [`${FAQ}3,Why?\n`, "1 row with fewer than 3 columns"],
    [`${FAQ}7,Why?,So.\n`, 'repeats "7"'],
    [`${FAQ}8,Total,\n`, "may be a total"],
  ])("keeps every text of %j, with one note", async (content, note) => {
    const { texts, notes } = await readAsTexts("a.csv", content);
    expect([texts.length, notes]).toEqual([3, [expect.stringContaining(note)]]);
  });
});

describe("options", () => {
  it("finds text columns by name or number, and prefers an exact name", async () => {
    expect((await readAsTexts("a.csv", FAQ, { textColumn: "3+question" })).columnSummary).toBe(
      'Ids: "id". Embedded texts: "answer" and "question".',
    );
    const content = "title,body,title+body\nant,bee,cat\n";
    expect((await readAsTexts("a.csv", content, { textColumn: "title+body" })).texts).toEqual(["cat"]);
    expect((await readAsTexts("a.csv", content)).source.textColumn).toBe("1+2");
    expect((await readProblem("a.csv", FAQ, { textColumn: "x" }))?.columns).toEqual(["id", "question", "answer"]);
  });

  it("takes the first row for the header if it has the requested name", async () => {
    expect((await readAsTexts("a.csv", "City,Country\nParis,France\n", { textColumn: "City" })).texts).toEqual([
      "Paris",
    ]);
  });

  it.each<[Options, string]>([
    [{ content: "vectors", embedder: "lexical" }, "table"],
    [{ embedder: "lexical", vectorColumns: "price-rating" }, "textFile"],
    [{ queryEmbedder: "minilm", textColumn: "name" }, "table"],
  ])("%j gives a %s", async (options, field) => {
    expect(await read("a.csv", PRICES, options)).toHaveProperty(field);
  });

  it("reads a saved file as vectors unless its texts are requested", async () => {
    const { table } = await embedTextFile(await readAsTexts("a.csv", FAQ), lexicalEmbedder);
    const { name, blob } = saveWithVectors(table);
    expect(await read(name, await blob.text(), table.data)).toHaveProperty("table.data.digest", table.data.digest);
    expect((await readAsTexts(name, await blob.text(), { content: "texts" })).texts).toEqual(FAQ_TEXTS);
  });

  it("keeps every query, whatever the options for the data file", async () => {
    const options = { queries: true, textColumn: "answer", idColumn: "sku", sample: { first: 1 } };
    expect((await readAsTexts("a.csv", "id,query\n1,ant\n1,ant\n", options)).texts).toEqual(["ant", "ant"]);
  });

  it("gives the same rows again from the source", async () => {
    const name = fc.constantFrom(
      "id",
      "title",
      "Title",
      "body",
      "title+body",
      "",
      "1",
      "2",
      "price",
      "x.title",
      "City",
    );
    const cell = fc.constantFrom("", "1", "2", "9.5", "ant", "Wool socks", "Why not, then?", "a\nb", "?!");
    const row = fc.tuple(cell, cell, cell);
    const options = fc.record({
      textColumn: fc.constantFrom(undefined, "2", "3+1", "City"),
      sample: fc.constantFrom(undefined, { every: 2 }),
    });
    await fc.assert(
      fc.property(fc.tuple(name, name, name), fc.array(row), options, async (header, rows, given) => {
        const csv = [header, ...rows].map((cells) => `"${cells.join('","')}"`).join("\n");
        const json = JSON.stringify(rows.map((cells) => Object.fromEntries(header.map((key, at) => [key, cells[at]]))));
        for (const [file, content] of Object.entries({ "a.csv": csv, "a.json": json })) {
          const first = await read(file, content, given);
          if (!("textFile" in first)) continue;
          const { source, ids, texts } = first.textFile;
          expect(await readAsTexts(file, content, { ...source, embedder: "lexical" })).toMatchObject({
            source,
            ids,
            texts,
          });
        }
      }),
      SEEDED,
    );
  });
});

describe("limits", () => {
  it("opens as many saved rows as can be embedded, although they have more numbers than other vector files may", async () => {
    const { table } = await embedTextFile(await readAsTexts("a.txt", "tea"), lexicalEmbedder);
    const line = await saveWithVectors(table).blob.text();
    const lines = Array.from({ length: MAX_ROWS + 1 }, (_, row) => line.replace('"id":"0"', `"id":"${row}"`));
    expect((await readProblem("a.jsonl", lines.join("")))?.message).toMatch(/^Line 50001 exceeds the limit of 50000/);
  });

  it.each([
    ["50,001 rows", "some text\n".repeat(MAX_ROWS + 1)],
    ["20,000,000 characters", `${"some text ".repeat(100)}\n`.repeat(MAX_TOTAL_CHARACTERS / 990)],
  ])("refuses %s, and offers samples that fit", async (message, content) => {
    const problem = await readProblem("a.txt", content);
    expect(problem).toMatchObject({ message: expect.stringContaining(message), samples: expect.any(Array) });
    for (const sample of problem?.samples ?? [])
      expect(await readProblem("a.txt", content, { sample })).toBeUndefined();
  });
});

describe("vector files", () => {
  const formatRows = (format: (word: string, row: readonly number[]) => string): string =>
    words.map((word, at) => format(word, vectors[at] ?? [])).join("\n");
  const files = {
    "axes.csv": `name,x,y,z\n${formatRows((word) => `a red ${word},1.5,20,3`)}`,
    "numbered.csv": `text,price,v0,v1,v2,v3\n${formatRows((word, row) => `a red ${word},9.5,${row}`)}`,
    "commas.csv": `text;v0;v1;v2;v3\n${formatRows((word, row) => `a ${word};${row.join(";").replaceAll(".", ",")}`)}`,
    "lists.csv": `text,features\n${formatRows((word, row) => `a red ${word},"[${row}]"`)}`,
    "headerless.txt": formatRows((word, row) => `a red ${word},${row.slice(2)}`),
    "glove.txt": formatRows((word, row) => `${word} ${row.join(" ")}`),
    "rows.jsonl": formatRows((text, embedding) => JSON.stringify({ text, embedding })),
  };

  it.each(Object.entries(files))("does not doubt %s, and keeps its error if a row is damaged", async (name, text) => {
    expect(await read(name, text)).toHaveProperty("table");
    expect(await read(name, text)).not.toHaveProperty("doubt");
    const place = fc.integer({ min: text.indexOf("\n") + 1, max: text.length - 1 });
    await fc.assert(
      fc.property(place, fc.constantFrom("", "x", '"', ",", "\n", "NaN"), async (at, damage) => {
        const bytes = Buffer.from(text.slice(0, at) + damage + text.slice(at + 1));
        expect(await read(name, bytes)).toEqual(await readDataFile(name, bytes, {}));
      }),
      SEEDED,
    );
  });

  it.each([
    "Socks,9.50,4.5\nHat,19.00,4.1\nBoots,59.00,3.9",
    "Socks;9,50;4,5\nHat;19,00;4,1\nBoots;59,00;3,9",
    "Wool socks,9.50,4.333\nRed hat,19.00,4.125",
    "title,description,score1,score2\nAlien,A crew meets a creature,8.5,9\nHeat,A cop and a thief,8.3,7",
  ])("doubts %j", async (content) => {
    expect(await read("a.csv", content, { content: "vectors" })).toHaveProperty("doubt.message");
    expect(await read("a.csv", content)).toHaveProperty("textFile");
  });

  it.each([
    "ant,10,20\nbee,30,40",
    "ant,1.5,2.25\nbee,3.0,0.5",
    "ant,0.90,0.10\nbee,1.00,0.00",
    "ant,19.50,-4.5\nbee,12.00,4.1",
    "red ant,11.204,4.333\nwild bee,12.817,4.125",
    "text,feature1,feature2\nred ant,8.5,9\nwild bee,8.3,7",
  ])("takes %j for small vectors", async (content) => {
    expect(await read("a.csv", content)).toHaveProperty("table");
  });

  it("says whether a refused file has texts", async () => {
    expect(await readProblem("a.csv", FAQ, { content: "vectors" })).toHaveProperty("hasTexts", true);
    expect(await readProblem("a.txt", "ant 0.5 1\nbee 0.5\n")).not.toHaveProperty("hasTexts");
    expect(await readProblem("a.json", '{"name": "x", "version": "1.0.0"}')).not.toHaveProperty("hasTexts");
  });
});
