// Tests that need the real embedding model are skipped without it. A damaged model makes them fail.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { findModelFolder } from "../../src/cli/model/modelFolder.ts";
import { MODEL_FILES } from "../../src/host/texts/modelFiles.ts";

export const MODEL_SKIP_REASON: string | undefined = Object.values(MODEL_FILES).every(({ path }) =>
  existsSync(join(findModelFolder(), path)),
)
  ? undefined
  : 'The embedding model is not downloaded. Run "npm run model".';
