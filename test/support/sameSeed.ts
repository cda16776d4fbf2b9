// In the tests that every commit has to pass, fast-check draws the same cases each time, so that a commit passes or fails for what is in
// it, and half as many as usual where a test asks for no number. `npm run test:long` draws others.

import fc from "fast-check";
import { everyCase } from "./cases.ts";

if (!everyCase) fc.configureGlobal({ seed: 2, numRuns: 50 });
