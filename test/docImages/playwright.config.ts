// `npm run docs:images` regenerates docs/images from the built page. To regenerate only some images, filter them by name:
// `npm run docs:images -- -g tutorial`. It uses the same server and browser as the end-to-end tests.

import { defineConfig } from "@playwright/test";
import e2eConfig from "../e2e/playwright.config.ts";

export default defineConfig({
  ...e2eConfig,
  testDir: ".",
  testMatch: "capture.ts",
  projects: [{}],
  fullyParallel: true,
  use: { ...e2eConfig.use, viewport: { width: 1280, height: 720 }, colorScheme: "light" },
});
