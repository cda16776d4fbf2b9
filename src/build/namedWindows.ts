// Lets style sheets write `@media (--phone)`: browsers do not know custom media queries yet.

import type { Plugin } from "vite";

/** Media queries by their names. */
type Windows = Readonly<Record<string, string>>;

/** A window is a list of queries, so its name has to stand alone between commas. */
export function withWindows(media: string, windows: Windows): string {
  const queries = new Map(Object.entries(windows).map(([name, query]) => [`(${name})`, query]));
  const resolved = media.split(",").map((part) => queries.get(part.trim()) ?? part.trim());
  if (resolved.some((query) => query.includes("(--")))
    throw new Error(
      `"@media ${media}" names no window. Write one of ${[...queries.keys()].join(", ")} between commas.`,
    );
  return resolved.join(", ");
}

export const namedWindows = (windows: Windows): Plugin => ({
  name: "replicascope:named-windows",
  config: () => ({
    css: {
      postcss: {
        plugins: [
          {
            postcssPlugin: "named-windows",
            AtRule: {
              media: (rule) => {
                if (rule.params.includes("(--")) rule.params = withWindows(rule.params, windows);
              },
            },
          },
        ],
      },
    },
  }),
});
