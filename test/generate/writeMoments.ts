/**
 * Writes the small pictures of the lesson's chapters: `npx tsx test/generate/writeMoments.ts > moments.json && mv
 * moments.json src/data/course/ && npm run format`. Run it after a change of a chapter.
 */
import { allMoments } from "./moments.ts";

process.stdout.write(JSON.stringify(await allMoments()));
