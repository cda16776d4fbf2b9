// Tests prefetching and retrying the files of lazily loaded modules.
import { afterEach, expect, it, vi } from "vitest";
import { importWithFiles } from "../../../../src/build/importWithFiles.ts";
import { listPreloadFiles } from "../../../../src/build/preloadPlugins.ts";

const PAGE = "https://example.org/assets/index.js";

afterEach(() => vi.unstubAllGlobals());

it("imports a module only after all its files have loaded, and retries only the failed ones", async () => {
  const asked: string[] = [];
  // One file fails once, which the automatic retry hides. Two files fail twice.
  const lost = ["colours", "map", "map", "zoom", "zoom"].map((name) => `/assets/${name}.js`);
  vi.stubGlobal("fetch", async (address: string) => {
    const { pathname } = new URL(address);
    asked.push(pathname);
    if (!lost.includes(pathname)) return new Response("");
    lost.splice(lost.indexOf(pathname), 1);
    throw new TypeError("Failed to fetch");
  });
  const bring = vi.fn(async () => "map");
  const files = ["./map.js", "./zoom.js", "./colours.js"];
  await expect(importWithFiles(bring, files, PAGE)).rejects.toThrow("Failed to fetch");
  expect(bring).not.toHaveBeenCalled();
  asked.length = 0;
  expect(await importWithFiles(bring, files, PAGE)).toBe("map");
  expect(asked).toEqual(["/assets/map.js", "/assets/zoom.js"]);
  asked.length = 0;
  expect(await importWithFiles(bring, files, PAGE)).toBe("map");
  expect(asked).toEqual([]);
});

it("names the file when the server returns an HTTP error", async () => {
  vi.stubGlobal("fetch", async () => new Response("Not found", { status: 404 }));
  await expect(importWithFiles(async () => "old", ["./gone.js"], PAGE)).rejects.toThrow(
    "The script at https://example.org/assets/gone.js could not be loaded: status 404.",
  );
});

it("does not reload stylesheets that are already on the page", async () => {
  const link = document.createElement("link");
  // Mock `href` instead of setting it, so that nothing is fetched.
  Object.assign(link, { rel: "stylesheet" });
  vi.spyOn(link, "href", "get").mockReturnValue("https://example.org/assets/index.css");
  document.head.append(link);
  expect(await importWithFiles(async () => "menu", ["./index.css"], PAGE)).toBe("menu");
  expect(document.querySelectorAll("link")).toHaveLength(1);
  link.remove();
});

it("lists the files that each lazy module needs", () => {
  expect(listPreloadFiles("assets/map-D_1.js", [], { hostType: "js" })).toEqual(["assets/map-D_1.js"]);
  expect(listPreloadFiles("assets/map.js", ["assets/map.js", "assets/zoom.js"], { hostType: "js" })).toEqual([
    "assets/map.js",
    "assets/zoom.js",
  ]);
  expect(listPreloadFiles("assets/index.js", [], { hostType: "html" })).toEqual([]);
});
