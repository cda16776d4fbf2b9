// Lets style sheets write `@media (--phone)`: browsers do not know custom media queries yet.

import type { Plugin } from "vite";

type CustomMedia = Readonly<Record<string, string>>;

/** Replaces breakpoint names with their queries. A name can expand to a list, so it must stand alone between commas. */
export function expandCustomMedia(media: string, breakpoints: CustomMedia): string {
  const queries = new Map(Object.entries(breakpoints).map(([name, query]) => [`(${name})`, query]));
  const resolved = media.split(",").map((part) => queries.get(part.trim()) ?? part.trim());
  if (resolved.some((query) => query.includes("(--")))
    throw new Error(
      `"@media ${media}" names no window. Write one of ${[...queries.keys()].join(", ")} between commas.`,
    );
  return resolved.join(", ");
}

export const customMediaPlugin = (breakpoints: CustomMedia): Plugin => ({
  name: "replicascope:named-windows",
  config: () => ({
    css: {
      postcss: {
        plugins: [
          {
            postcssPlugin: "named-windows",
            AtRule: {
              media: (rule) => {
                if (rule.params.includes("(--")) rule.params = expandCustomMedia(rule.params, breakpoints);
              },
            },
          },
        ],
      },
    },
  }),
});
