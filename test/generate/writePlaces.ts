/**
 * Writes the places of products on the page's map: `npx tsx test/generate/writePlaces.ts > places.json && mv places.json
 * src/data/places/shopPlaces.json && npm run format`. Run it after a change of the shop's embeddings or catalogue.
 */
import { placesOf, shopVectors } from "./places.ts";

const [letters, meaning] = [shopVectors("letters"), shopVectors("meaning")];
process.stdout.write(JSON.stringify({ names: letters.names, letters: placesOf(letters), meaning: placesOf(meaning) }));
