/** Puts built scripts and styles into their HTML file. */
import { createHash } from "node:crypto";
import type { Rolldown } from "vite";

/** `code` for use between script tags, where a browser takes any end tag for the end, even inside a string. */
export function insideScript(code: string): string {
  return code.replace(/<(?=\/script|!--)/gi, "\\x3C");
}

/** Removes the built file `name` from the bundle and returns its text. */
export function takeBuilt(bundle: Rolldown.OutputBundle, name: string): string {
  const file = bundle[name];
  if (file === undefined) throw new Error(`The page asks for ${name}, which was not built.`);
  delete bundle[name];
  return file.type === "chunk" ? file.code : String(file.source);
}

/** `html` with the scripts and styles that it names inside it. They leave the bundle. */
export function withBuiltFiles(html: string, bundle: Rolldown.OutputBundle): string {
  return html
    .replace(/<script type="module"[^>]* src="\.\/([^"]+)">/, (_, name: string) => {
      return `<script type="module">${insideScript(takeBuilt(bundle, name))}`;
    })
    .replace(/<link rel="stylesheet"[^>]* href="\.\/([^"]+)">/g, (_, name: string) => {
      return `<style>${takeBuilt(bundle, name)}</style>`;
    });
}

/** Hashes of the texts between tags, in the form in which a content security policy lists them. */
function hashes(texts: Iterable<RegExpMatchArray>): string {
  return [...texts].map(([, text = ""]) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`).join(" ");
}

/**
 * Adds a content security policy that allows only the scripts and styles inside `html`, and workers from `workers`: the
 * source `blob:` for copies of these scripts, or `'self'`.
 */
export function withPolicy(html: string, workers: string): string {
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
  return html.replace("<head>", () => `<head>\n    <meta http-equiv="Content-Security-Policy" content="${policy}">`);
}
