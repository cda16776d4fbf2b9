/**
 * A data set of the CSS named colours, for which anyone can judge a search result by eye. An embedding is the colour's
 * centred OKLab coordinates plus one constant component, so that after normalisation the angle between two embeddings
 * grows with the colour distance.
 */
import { assert, assertDefined } from "../../base/assert.ts";
import type { DatasetContent, DatasetItem, ItemVariant } from "../../model/protocol/dataset.ts";
import type { ItemPayload } from "../../model/protocol/item.ts";
import { type EmbeddingResult, tryNormalize } from "../embeddings/embedding.ts";
import { embedText } from "../embeddings/lexicalEmbedder.ts";
import { type Oklab, oklabDistance, oklabToRgb, rgbToOklab } from "../embeddings/oklab.ts";
import { textHash } from "../embeddings/textHash.ts";
import { cssColours } from "./cssColours.ts";

export type ColourPayload = Extract<ItemPayload, { kind: "colour" }>;

type ParsedColour = { readonly ok: true; readonly hex: string } | { readonly ok: false; readonly message: string };

/** The centre that is subtracted from every colour: near the average of the named ones, which is grey, 0.73 light. */
const centre: Oklab = { lightness: 0.7, a: 0, b: 0 };

/**
 * The last number of every embedding before scaling. A larger one is more exact, but leaves fewer bits of float32 for
 * the colour. With 8, the best from 2 to 16, the five nearest colours by cosine are the five nearest by OKLab for 147
 * of the 148 names.
 */
const colourConstant = 8;

/** Number of colours that every replica has at the start. The workload inserts the remaining ones later. */
const INITIAL_COLOUR_COUNT = 110;

/** Salt of the hash that orders the colours. With it tomato, its neighbours and plain colours exist at the start. */
const orderSalt = 31;

/** Shades that the later versions of a colour get: an amount added to the lightness, and a factor for the chroma. */
const shades = [
  { word: "lighter", lightness: 0.03, chroma: 1 },
  { word: "deeper", lightness: -0.015, chroma: 1.15 },
  { word: "darker", lightness: -0.05, chroma: 1 },
  { word: "much lighter", lightness: 0.12, chroma: 1 },
  { word: "lighter still", lightness: 0.2, chroma: 1 },
] as const;

/** OKLab distance below which two shades look the same. */
const MIN_SHADE_DISTANCE = 0.01;

const namedColours: ReadonlyMap<string, string> = new Map(
  cssColours
    .trim()
    .split(/,\s*/)
    .map((entry) => {
      const [name, digits] = entry.split(" ");
      return [assertDefined(name, "a colour's name"), `#${assertDefined(digits, "a colour's digits")}`];
    }),
);

/** Reads a typed colour: a CSS name (spaces, hyphens and capitals don't matter), or three or six hex digits. */
export function parseColour(text: string): ParsedColour {
  const normalizedText = text.normalize("NFKC").trim();
  const namedHex = namedColours.get(normalizedText.toLowerCase().replace(/[\s_-]+/g, ""));
  if (namedHex !== undefined) return { ok: true, hex: namedHex };
  const digits = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(normalizedText)?.[1]?.toLowerCase();
  if (digits !== undefined) return { ok: true, hex: `#${digits.length === 3 ? digits.replace(/./g, "$&$&") : digits}` };
  const remedy = "Type a CSS colour name such as tomato, or a hex value such as #ff6347.";
  if (normalizedText === "") return { ok: false, message: remedy };
  if (normalizedText.startsWith("#")) {
    return {
      ok: false,
      message: `"${truncate(normalizedText)}" is not a hex colour: # and three or six digits, as in #ff6347.`,
    };
  }
  const close = similarColourNames(normalizedText);
  const hint = close.length > 0 ? ` Did you mean ${close.join(" or ")}?` : "";
  return { ok: false, message: `No CSS colour is called "${truncate(normalizedText)}".${hint} ${remedy}` };
}

/** The embedding of a colour given by CSS name or hex value, or a message about a wrong name or value. */
export function embedColour(colour: string): EmbeddingResult {
  const parsed = parseColour(colour);
  return parsed.ok ? { ok: true, vector: vectorOf(oklabOfHex(parsed.hex)) } : parsed;
}

export function colourOfEmbedding(values: Float32Array): Oklab {
  const [lightness = 0, a = 0, b = 0, constant = 1] = values;
  const scale = colourConstant / (constant === 0 ? 1 : constant);
  return { lightness: lightness * scale + centre.lightness, a: a * scale + centre.a, b: b * scale + centre.b };
}

export function coloursDataset(): DatasetContent {
  const items = [...namedColours].map(([name, hex]) => colourItem(name, hex));
  return {
    name: "colours",
    label: "Colours",
    similarity: "OKLab distance",
    dimension: 4,
    initialCount: INITIAL_COLOUR_COUNT,
    items: items.sort((a, b) => textHash(a.id, orderSalt) - textHash(b.id, orderSalt)),
  };
}

/** A version of an item, with this colour and name. Throws for a wrong hex value, which {@link parseColour} finds. */
export function colourDraft(payload: ColourPayload): ItemVariant {
  const embeddingResult = embedColour(payload.hex);
  assert(embeddingResult.ok, `no embedding for colour ${payload.hex}`);
  return { text: `${payload.name} ${payload.hex}`, payload, embedding: embeddingResult.vector };
}

/**
 * Builds an item with three versions: the colour and two shades. Shades that look like an earlier version are skipped,
 * because white cannot get lighter and sRGB clips out-of-gamut colours.
 */
function colourItem(name: string, hex: string): DatasetItem {
  const baseColour = oklabOfHex(hex);
  const drafts: ItemVariant[] = [colourDraft({ kind: "colour", name, hex })];
  const usedColours = [baseColour];
  for (const shade of shades) {
    const lightness = baseColour.lightness + shade.lightness;
    const shadeHex = hexOfOklab({ lightness, a: baseColour.a * shade.chroma, b: baseColour.b * shade.chroma });
    const oklab = oklabOfHex(shadeHex);
    if (drafts.length === 3 || usedColours.some((usedColour) => oklabDistance(usedColour, oklab) < MIN_SHADE_DISTANCE))
      continue;
    usedColours.push(oklab);
    drafts.push(colourDraft({ kind: "colour", name: `${name}, ${shade.word}`, hex: shadeHex }));
  }
  return { id: name, drafts };
}

/** Up to two colour names that share many letters with the typed text, the most similar first. */
function similarColourNames(input: string): string[] {
  const inputEmbedding = embedText(input);
  if (!inputEmbedding.ok) return [];
  const scoredNames = [...namedColours.keys()].map((name) => {
    const candidate = embedText(name);
    let cosine = 0;
    if (candidate.ok)
      for (const [index, value] of inputEmbedding.vector.entries()) cosine += value * (candidate.vector[index] ?? 0);
    return { name, cosine };
  });
  return scoredNames
    .filter(({ cosine }) => cosine > 0.3)
    .sort((a, b) => b.cosine - a.cosine)
    .slice(0, 2)
    .map(({ name }) => name);
}

function truncate(text: string): string {
  return text.length <= 24 ? text : `${text.slice(0, 23)}…`;
}

function vectorOf(colour: Oklab): Float32Array {
  const { lightness, a, b } = centre;
  const vector = tryNormalize([colour.lightness - lightness, colour.a - a, colour.b - b, colourConstant]);
  return assertDefined(vector, "the vector of a colour");
}

function oklabOfHex(hex: string): Oklab {
  const value = Number.parseInt(hex.slice(1), 16);
  return rgbToOklab(value >> 16, (value >> 8) & 255, value & 255);
}

function hexOfOklab(colour: Oklab): string {
  return `#${oklabToRgb(colour)
    .map((channel) => channel.toString(16).padStart(2, "0"))
    .join("")}`;
}
