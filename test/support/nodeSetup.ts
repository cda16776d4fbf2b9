// Vitest setup for Node tests. This file runs before every test file, but its imports are loaded only once per worker.

import { installFastestKernel } from "../../src/host/kernel.ts";
import "./equalVectors.ts";
import "./sameSeed.ts";
import "./patchWaitTimeouts.ts";

// The previous test file may have installed different kernels.
installFastestKernel();
