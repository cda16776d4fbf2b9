/** Inlines built scripts and styles into an HTML file. */
import { createHash } from "node:crypto";
import type { Rolldown } from "vite";
import { replaceRequired } from "./requiredMatches.ts";

/** Escapes code for a script element, which a closing tag would end even inside a string. */
export function escapeInlineScript(code: string): string {
  return code.replace(/<(?=\/script|!--)/gi, "\\x3C");
}

/** Removes the built file `name` from the bundle and returns its text. */
export function takeFromBundle(bundle: Rolldown.OutputBundle, name: string): string {
  const file = bundle[name];
  if (file === undefined) throw new Error(`The page asks for ${name}, which was not built.`);
  delete bundle[name];
  return file.type === "chunk" ? file.code : String(file.source);
}

/** Inlines the script and style sheets that `html` references, and removes them from the bundle. */
export function inlineAssets(html: string, bundle: Rolldown.OutputBundle): string {
  const withScript = replaceRequired(html, /<script type="module"[^>]* src="\.\/([^"]+)">/, (_, name: string) => {
    return `<script type="module">${escapeInlineScript(takeFromBundle(bundle, name))}`;
  });
  return replaceRequired(withScript, /<link rel="stylesheet"[^>]* href="\.\/([^"]+)">/g, (_, name: string) => {
    return `<style>${takeFromBundle(bundle, name)}</style>`;
  });
}

/** Formats the contents of the matched elements as CSP hash sources. */
function hashes(texts: Iterable<RegExpMatchArray>): string {
  return [...texts].map(([, text = ""]) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`).join(" ");
}

/**
 * Adds a CSP that allows only the inline scripts and styles of `html`. `workers` is the `worker-src` value: `blob:` for
 * inline workers, otherwise `'self'`.
 */
export function addContentSecurityPolicy(html: string, workers: string): string {
  const script = /<script[^>]*>([\s\S]*?)<\/script>/g;
  const policy = [
    "default-src 'none'",
    `script-src ${hashes(html.matchAll(script))} 'wasm-unsafe-eval'`,
    `style-src ${hashes(html.replace(script, "").matchAll(/<style>([\s\S]*?)<\/style>/g))}`,
    "img-src data: blob:",
    "font-src data:",
    "connect-src 'self'",
    `worker-src ${workers}`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  return replaceRequired(
    html,
    /<head>/,
    () => `<head>\n    <meta http-equiv="Content-Security-Policy" content="${policy}">`,
  );
}
