/** One small FAQ in the kinds of files that people keep it in. */

export const PAIRS = [
  ["When do you open?", "At nine, and at ten on Saturdays."],
  ["Is there a café?", "Yes; tea costs €2."],
  ["Where can I park?", "Behind the hall."],
] as const;

/** The items that every file below gives. */
export const ITEMS = PAIRS.map((pair) => pair.join("\n"));

export function formatPairs(format: (question: string, answer: string, number: number) => string, between = "\n") {
  return PAIRS.map(([question, answer], index) => format(question, answer, index + 1)).join(between);
}

export const RECORDS = PAIRS.map(([question, answer]) => ({ question, answer }));

export const FAQ_FILES = {
  "faq.md": `# Help\n\n${formatPairs((question, answer) => `## ${question}\n\n${answer}\n`)}`,
  "groups.json": JSON.stringify(
    {
      categories: [
        { name: "Visits", description: "All that you need before you come", faqs: RECORDS.slice(0, 2) },
        { name: "Travel", description: "How to get here by car or by bus", faqs: RECORDS.slice(2) },
      ],
    },
    undefined,
    2,
  ),
  "intents.json": JSON.stringify({
    intents: PAIRS.map(([question, answer], index) => ({
      tag: "abc"[index],
      patterns: [question],
      responses: [answer],
    })),
  }),
  "html.csv": `Title,Body (HTML)\n${formatPairs(
    (question, answer) => `${question},"<p style=""color: red; margin: 0"">\n${answer.replace("€", "&euro;")}</p>"`,
  )}\n`,
  "chroma.json": JSON.stringify({
    ids: ["opening hours", "food", "parking"],
    embeddings: null,
    documents: ITEMS,
    included: ["metadatas", "documents"],
    metadatas: [null, null, null],
  }),
};
