// Removes two costs of rendering that no view test needs. This is an imported module so that it runs once per process.

import CSSPropertyManager from "happy-dom/lib/css/declaration/property-manager/CSSPropertyManager.js";
import React from "react";

// React's development build captures a stack trace for each new element until it has counted 10,000 in one second. The
// traces only add the owner's call site to warnings.
Object.defineProperty(
  Reflect.get(React, "__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE"),
  "recentlyCreatedOwnerStacks",
  { get: () => Number.POSITIVE_INFINITY, set: () => {} },
);

// To compute a style, happy-dom copies the inherited properties of every ancestor with the slow `structuredClone`.
// Each property is a flat record.
CSSPropertyManager.prototype.clone = function (this: CSSPropertyManager): CSSPropertyManager {
  const copy = new CSSPropertyManager();
  for (const [name, property] of Object.entries(this.properties)) copy.properties[name] = { ...property };
  Object.assign(Reflect.get(copy, "definedPropertyNames"), Reflect.get(this, "definedPropertyNames"));
  return copy;
};
