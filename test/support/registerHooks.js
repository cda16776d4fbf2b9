// @ts-check
// Each process of tests begins here: vite.config.ts names this file.

import { register } from "node:module";

register("./nodeHooks.js", import.meta.url);
