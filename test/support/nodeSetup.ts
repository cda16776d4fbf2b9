// Runs before each test file in Node. Vitest loads a setup file anew each time, and Node loads its imports once for all files of a worker.

import { installKernels } from "../../src/model/vector/kernel.ts";
import "./equalVectors.ts";
import "./sameSeed.ts";
import { borrowingKernel } from "./sharedKernel.ts";
import "./waits.ts";

// The file before may have installed others.
installKernels(borrowingKernel);
