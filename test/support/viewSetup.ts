// Runs before each file of the view tests: matchers such as toBeVisible, and an empty document after every test.

import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import React from "react";
import { afterEach } from "vitest";
import { WAIT } from "./patience.ts";

afterEach(cleanup);

// The live region repeats the story for a moment, at a time that the wall clock decides.
configure({ asyncUtilTimeout: WAIT, defaultIgnore: "script, style, .only-read[aria-live]" });

// React records a stack for each of the first 10,000 elements of a second, for its warnings: a tenth of the time of these tests.
// It has no setting for that, only this count. The warnings stay, without their stacks.
const internals: object = Reflect.get(React, "__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE");
Object.defineProperty(internals, "recentlyCreatedOwnerStacks", {
  get: () => 10_000,
  set: () => {},
  configurable: true,
});

// A list of media queries matches if one of them does; happy-dom asks for all of them.
const matchOne = window.matchMedia.bind(window);
window.matchMedia = (list) =>
  Object.defineProperty(matchOne(list), "matches", {
    configurable: true,
    get: () => list.split(",").some((query) => matchOne(query).matches),
  });
