// Lets style sheets write `@media (--phone)`: browsers do not know custom media queries yet.

import postcssCustomMedia from "postcss-custom-media";
import type { Plugin } from "vite";

/** Scripts use the breakpoints too, so they are defined in TypeScript and added to each style sheet. */
export function customMediaPlugin(breakpoints: Readonly<Record<string, string>>): Plugin {
  const definitions = Object.entries(breakpoints).map(([name, query]) => `@custom-media ${name} ${query};`);
  return {
    name: "replicascope:breakpoints",
    config: () => ({
      css: {
        postcss: {
          plugins: [
            { postcssPlugin: "breakpoints", Once: (root) => void root.append(...definitions) },
            postcssCustomMedia(),
          ],
        },
      },
    }),
  };
}
