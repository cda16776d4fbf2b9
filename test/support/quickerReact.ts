// React's development build does work for a browser's tools that no test looks at. This file has to be loaded before react-dom.

import React from "react";

// React describes each render for the profiler where the console can mark a time.
Object.defineProperty(console, "timeStamp", { value: undefined, configurable: true, writable: true });

// React records a stack for each of the first 10,000 elements of a second, for its warnings: a tenth of the time of these tests.
// It has no setting for that, only this count. The warnings stay, without their stacks.
const internals: object = Reflect.get(React, "__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE");
Object.defineProperty(internals, "recentlyCreatedOwnerStacks", {
  get: () => 10_000,
  set: () => {},
  configurable: true,
});
