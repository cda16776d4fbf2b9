// Runs before each file of the view tests: matchers such as toBeVisible, and an empty document after every test.

import "./quickerReact.ts";
import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import { afterEach } from "vitest";
import "./mediaLists.ts";
import { WAIT } from "./patience.ts";
import "./quickerDom.ts";

afterEach(cleanup);

// The live region repeats the story for a moment, at a time that the wall clock decides.
configure({ asyncUtilTimeout: WAIT, defaultIgnore: "script, style, .only-read[aria-live]" });
