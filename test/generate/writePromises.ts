/** `npx tsx test/generate/writePromises.ts > docs/promises.md` writes that page after a change of the promises. */
import { promisesText } from "./promisesPage.ts";

process.stdout.write(promisesText());
