/**
 * A data set of the CSS named colours, for which anyone can judge a search result by eye. An embedding is the colour's
 * centred OKLab coordinates plus one constant component, so that after normalisation the angle between two embeddings
 * grows with the colour distance.
 */
import { assert, present } from "../../base/assert.ts";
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
      return [present(name, "a colour's name"), `#${present(digits, "a colour's digits")}`];
    }),
);

/** Reads a typed colour: a CSS name (spaces, hyphens and capitals don't matter), or three or six hex digits. */
export function parseColour(text: string): ParsedColour {
  const typed = text.normalize("NFKC").trim();
  const named = namedColours.get(typed.toLowerCase().replace(/[\s_-]+/g, ""));
  if (named !== undefined) return { ok: true, hex: named };
  const digits = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(typed)?.[1]?.toLowerCase();
  if (digits !== undefined) return { ok: true, hex: `#${digits.length === 3 ? digits.replace(/./g, "$&$&") : digits}` };
  const remedy = "Type a CSS colour name such as tomato, or a hex value such as #ff6347.";
  if (typed === "") return { ok: false, message: remedy };
  if (typed.startsWith("#")) {
    return {
      ok: false,
      message: `"${truncate(typed)}" is not a hex colour: # and three or six digits, as in #ff6347.`,
    };
  }
  const close = similarColourNames(typed);
  const hint = close.length > 0 ? ` Did you mean ${close.join(" or ")}?` : "";
  return { ok: false, message: `No CSS colour is called "${truncate(typed)}".${hint} ${remedy}` };
}

/** The embedding of a colour given by CSS name or hex value, or a message about a wrong name or value. */
export function embedColour(colour: string): EmbeddingResult {
  const parsed = parseColour(colour);
  return parsed.ok ? { ok: true, vector: vectorOf(oklabOfHex(parsed.hex)) } : parsed;
}

/** The colour of an embedding; the inverse of {@link embedColour}. */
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
  const embedded = embedColour(payload.hex);
  assert(embedded.ok, `no embedding for colour ${payload.hex}`);
  return { text: `${payload.name} ${payload.hex}`, payload, embedding: embedded.vector };
}

/**
 * Builds an item with three versions: the colour and two shades. Shades that look like an earlier version are skipped,
 * because white cannot get lighter and sRGB clips out-of-gamut colours.
 */
function colourItem(name: string, hex: string): DatasetItem {
  const own = oklabOfHex(hex);
  const drafts: ItemVariant[] = [colourDraft({ kind: "colour", name, hex })];
  const places = [own];
  for (const shade of shades) {
    const lightness = own.lightness + shade.lightness;
    const shaded = hexOfOklab({ lightness, a: own.a * shade.chroma, b: own.b * shade.chroma });
    const place = oklabOfHex(shaded);
    if (drafts.length === 3 || places.some((other) => oklabDistance(other, place) < MIN_SHADE_DISTANCE)) continue;
    places.push(place);
    drafts.push(colourDraft({ kind: "colour", name: `${name}, ${shade.word}`, hex: shaded }));
  }
  return { id: name, drafts };
}

/** Up to two colour names that share many letters with the typed text, the most similar first. */
function similarColourNames(typed: string): string[] {
  const wanted = embedText(typed);
  if (!wanted.ok) return [];
  const scored = [...namedColours.keys()].map((name) => {
    const candidate = embedText(name);
    let cosine = 0;
    if (candidate.ok) for (const [at, value] of wanted.vector.entries()) cosine += value * (candidate.vector[at] ?? 0);
    return { name, cosine };
  });
  return scored
    .filter(({ cosine }) => cosine > 0.3)
    .sort((one, other) => other.cosine - one.cosine)
    .slice(0, 2)
    .map(({ name }) => name);
}

function truncate(text: string): string {
  return text.length <= 24 ? text : `${text.slice(0, 23)}…`;
}

function vectorOf(colour: Oklab): Float32Array {
  const { lightness, a, b } = centre;
  const vector = tryNormalize([colour.lightness - lightness, colour.a - a, colour.b - b, colourConstant]);
  return present(vector, "the vector of a colour");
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
