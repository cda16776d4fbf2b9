// Runs before each file of the view tests: matchers such as toBeVisible, and an empty document after every test.

import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import { afterEach } from "vitest";
import { WAIT } from "./patience.ts";

afterEach(cleanup);

configure({ asyncUtilTimeout: WAIT });

// A list of media queries matches if one of them does; happy-dom asks for all of them.
const matchOne = window.matchMedia.bind(window);
window.matchMedia = (list) =>
  Object.defineProperty(matchOne(list), "matches", {
    configurable: true,
    get: () => list.split(",").some((query) => matchOne(query).matches),
  });
