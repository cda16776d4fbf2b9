import { afterEach, expect, it, vi } from "vitest";
import { importWithFiles } from "../../../src/build/importWithFiles.ts";
import { allFiles } from "../../../src/build/lateFiles.ts";

const PAGE = "https://example.org/assets/index.js";

afterEach(() => vi.unstubAllGlobals());

it("imports a script only when each of its files is there, and asks again for those alone that are missing", async () => {
  const asked: string[] = [];
  // One file is lost once, which nobody notices, and two are lost twice.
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

it("takes an answer of the server that is no script for a failure, and names the file", async () => {
  vi.stubGlobal("fetch", async () => new Response("Not found", { status: 404 }));
  await expect(importWithFiles(async () => "old", ["./gone.js"], PAGE)).rejects.toThrow(
    "The script at https://example.org/assets/gone.js could not be loaded: status 404.",
  );
});

it("leaves the styles with which the page began where they are", async () => {
  const link = document.createElement("link");
  // Only the relation makes it a style sheet; without an address nothing is fetched.
  Object.assign(link, { rel: "stylesheet" });
  vi.spyOn(link, "href", "get").mockReturnValue("https://example.org/assets/index.css");
  document.head.append(link);
  expect(await importWithFiles(async () => "menu", ["./index.css"], PAGE)).toBe("menu");
  expect(document.querySelectorAll("link")).toHaveLength(1);
  link.remove();
});

it("has a list of files for each script that is late", () => {
  expect(allFiles("assets/map-D_1.js", [], { hostType: "js" })).toEqual(["assets/map-D_1.js"]);
  expect(allFiles("assets/map.js", ["assets/map.js", "assets/zoom.js"], { hostType: "js" })).toEqual([
    "assets/map.js",
    "assets/zoom.js",
  ]);
  expect(allFiles("assets/index.js", [], { hostType: "html" })).toEqual([]);
});
