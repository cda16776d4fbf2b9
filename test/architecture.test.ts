// Checks the imports between layers and the rules for pure code. The second half of the file makes each rule fire on an
// example, which shows that the first half can fail.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { createViewStore } from "../src/view/store/viewStore.ts";
import { VIEW_NAMES } from "../src/view/store/views.ts";
import { CUSTOM_MEDIA_QUERIES } from "../src/view/ui/shared/browser/breakpoints.ts";
import {
  asyncViolations,
  customTimeoutViolations,
  describeViolation,
  escapeViolations,
  exactnessViolations,
  findImportCycles,
  importViolations,
  kindComparisonViolations,
  type Layer,
  purityViolations,
  queueBypassViolations,
  quorumArithmeticViolations,
  sizeQueryViolations,
  stateWriterViolations,
  type Violation,
} from "./support/sourceRules.ts";

const protocol = "model/protocol";

const pagePackages = [
  ...["react", "react-dom", "zustand", "d3"],
  ...["@base-ui/react", "lucide-react", "@fontsource-variable/inter"],
];

/** The folders of data from the bottom up, each with the folders that it imports. */
const dataFolders: Readonly<Record<string, readonly string[]>> = {
  formats: [],
  embeddings: [],
  wordVectors: ["embeddings"],
  datasets: ["formats", "embeddings", "wordVectors"],
  projection: [],
  texts: ["embeddings", "datasets"],
  readers: ["formats", "embeddings", "texts"],
  importing: ["formats", "embeddings", "datasets", "texts", "readers"],
  databases: ["formats"],
  comparison: ["formats"],
  classroom: ["datasets"],
  lessons: [],
  puzzles: [],
  figures: [],
  scenarios: [
    "formats",
    "embeddings",
    "datasets",
    "texts",
    "readers",
    "importing",
    "databases",
    "classroom",
    "figures",
  ],
  link: ["formats", "classroom", "lessons", "scenarios"],
};

const dataPackages: Readonly<Record<string, readonly string[]>> = {
  formats: ["d3-dsv", "@exodus/bytes"],
  projection: ["umap-js"],
  readers: [
    "@exodus/bytes",
    "@zip.js/zip.js",
    "fflate",
    "d3-dsv",
    "hyparquet",
    "hyparquet-compressors",
    "@uwdata/flechette",
    "fzstd",
    "lz4js",
    "htmlparser2",
    "markdown-it",
  ],
  classroom: ["zod"],
  scenarios: ["zod", "jsonc-parser"],
  link: ["zod", "fflate"],
};

const inData = (name: string) => `data/${name}`;

const ui = "view/ui";
const belowUi = [
  "base",
  protocol,
  "data",
  "drill",
  "view/names",
  "view/store",
  "view/layout",
  "view/narration",
  "view/narration/messageDiagram",
  "view/controllers",
  "view/storage",
];

/** The groups of view/ui from the bottom up. A group imports only the groups before it. */
const groups = ["shared", "drawing", "files", "teaching", "views", "shell"];

/** The features of view/ui from the bottom up, each with the features that it imports besides styles, the foundation and controls. */
const features: Readonly<Record<string, readonly string[]>> = {
  "shared/clusterForm": [],
  "drawing/figures": [],
  "drawing/productImages": [],
  "drawing/following": ["drawing/figures", "drawing/productImages"],
  "drawing/vectors": ["drawing/figures"],
  "drawing/messageDiagram": ["drawing/figures"],
  "drawing/timeAxis": [],
  "files/imageExport": ["drawing/figures"],
  "files/importVectors": [],
  "files/scenarios": [],
  "teaching/whatIf": [],
  "teaching/remedies": [],
  "teaching/glossary": [],
  "teaching/lessons": [
    "drawing/figures",
    "drawing/messageDiagram",
    "files/importVectors",
    "files/scenarios",
    "teaching/whatIf",
    "teaching/remedies",
  ],
  "teaching/presenter": ["drawing/figures", "drawing/timeAxis", "teaching/whatIf", "teaching/lessons"],
  "teaching/puzzle": ["files/scenarios", "teaching/remedies", "teaching/lessons", "teaching/presenter"],
  "teaching/lessonEditor": ["files/importVectors", "files/scenarios", "teaching/lessons"],
  "teaching/catalog": ["teaching/glossary", "teaching/lessons", "teaching/puzzle", "teaching/lessonEditor"],
  "views/parts/stepping": [],
  "views/parts/search": ["files/importVectors"],
  "views/cluster/gestures": ["drawing/figures"],
  "views/cluster/storyPanel": ["teaching/whatIf", "teaching/lessons"],
  "views/cluster/stage": [
    "drawing/figures",
    "drawing/following",
    "drawing/vectors",
    "drawing/productImages",
    "teaching/lessons",
    "views/cluster/gestures",
  ],
  "views/cluster/shards": ["drawing/figures", "teaching/lessons", "views/cluster/storyPanel", "views/cluster/stage"],
  "views/parts/compactCluster": ["drawing/figures", "teaching/lessons", "views/cluster/stage", "views/cluster/shards"],
  "views/parts/diagramFrame": ["teaching/presenter", "views/parts/compactCluster"],
  "views/logs": [
    "drawing/figures",
    "teaching/lessons",
    "views/cluster/stage",
    "views/parts/stepping",
    "views/parts/diagramFrame",
  ],
  "views/history": ["teaching/lessons", "views/parts/diagramFrame"],
  "views/spacetime": ["drawing/figures", "drawing/messageDiagram", "files/imageExport", "views/parts/compactCluster"],
  "views/map": [
    "drawing/figures",
    "drawing/vectors",
    "drawing/productImages",
    "teaching/lessons",
    "views/parts/search",
    "views/parts/compactCluster",
  ],
  "views/map/shardMap": ["drawing/vectors", "views/cluster/shards", "views/parts/compactCluster", "views/map"],
  "views/load": ["teaching/remedies", "views/parts/diagramFrame"],
  "views/backups": ["views/parts/diagramFrame"],
  "views/ring": ["views/parts/diagramFrame"],
  "views/conflicts": ["drawing/figures", "drawing/productImages", "views/parts/compactCluster"],
  "views/compare": ["drawing/figures", "drawing/vectors"],
  "views/drill": ["shared/clusterForm", "files/scenarios"],
  views: ["views/logs", "views/history", "views/load", "views/backups", "views/ring"],
  "shell/regions": [],
  "shell/toolbar": ["shared/clusterForm", "shell/regions", "teaching/presenter", "views/cluster/storyPanel"],
  "shell/timeline": ["drawing/figures", "drawing/timeAxis"],
  "shell/notices": [],
  "shell/partition": [],
  "shell/writeList": [],
  "shell/panels/events": [],
  "shell/panels/inspection": ["views/cluster/stage", "views/parts/stepping"],
  "shell/panels/settings": [],
  "shell/panels/following": ["drawing/productImages", "files/importVectors", "views/parts/stepping"],
  "shell/panels/search/result": [
    "drawing/productImages",
    "views/parts/search",
    "files/importVectors",
    "shell/panels/following",
  ],
  "shell/panels/search": [
    "drawing/figures",
    "drawing/productImages",
    "views/parts/search",
    "views/cluster/shards",
    "shell/panels/search/result",
  ],
  "shell/panels": [
    "shell/partition",
    "shell/panels/events",
    "shell/panels/inspection",
    "shell/panels/settings",
    "shell/panels/following",
    "shell/panels/search",
  ],
  "shell/share": [
    "files/imageExport",
    "files/importVectors",
    "files/scenarios",
    "teaching/lessons",
    "teaching/presenter",
    "teaching/puzzle",
  ],
  "shell/palette": [
    "teaching/glossary",
    "teaching/catalog",
    "views/cluster/stage",
    "views/cluster/shards",
    "shell/panels/settings",
  ],
  "shell/dialogs": [
    "shared/clusterForm",
    "files/importVectors",
    "teaching/glossary",
    "teaching/lessonEditor",
    "teaching/catalog",
    "views/cluster/shards",
    "views/cluster/storyPanel",
    "views/logs",
    "shell/timeline",
    "shell/partition",
    "shell/regions",
    "shell/writeList",
    "shell/panels/settings",
    "shell/share",
  ],
  "shell/embed": [
    "views/parts/stepping",
    "views/logs",
    "views/spacetime",
    "teaching/lessons",
    "teaching/puzzle",
    "views/cluster/storyPanel",
    "views/cluster/stage",
    "views/cluster/shards",
    "views/map",
    "views/map/shardMap",
    "views",
    "shell/notices",
    "shell/dialogs",
    "shell/panels",
  ],
};

/** These folders form the lowest layer of view/ui together, so they have no row of their own. */
const foundationFolders = ["shared/actions", "shared/browser", "shared/hooks", "shared/startup"];

/** These folders only group some files of the feature around them, and share its row. */
const innerFolders = ["views/logs/editor", "views/logs/prediction", "views/spacetime/export"];

function uiLayer(path: string, imported: readonly string[]): Layer {
  // Forms are an edge: what users type is checked there with a schema.
  const packages = [...pagePackages, "zod", "uqr"];
  // Laying out vectors is the only part of the interface that has workers of its own.
  if (path === `${ui}/drawing/vectors`) packages.push("comlink");
  // The diagram's slides are saved as a zip file.
  if (path === `${ui}/views/spacetime`) packages.push("fflate");
  // The drill remembers its trials.
  if (path === `${ui}/views/drill`) packages.push("lru-cache");
  // The presenter listens to the class server's events.
  if (path === `${ui}/teaching/presenter`) packages.push("eventsource-parser");
  return { path, layers: [...belowUi, ...imported], packages };
}

const inUi = (name: string) => `${ui}/${name}`;
const shared = ["shared/styles", "shared", "shared/controls"].map(inUi);

const layers: readonly Layer[] = [
  // The composition root may import every layer that runs in a browser.
  {
    path: "main.tsx",
    layers: ["base", "model", "data", "host", "view"],
    packages: [...pagePackages, "comlink", "zod"],
  },
  { path: "base", layers: [], packages: ["d3-array"] },

  { path: protocol, layers: ["base"], packages: [] },
  { path: "model/vector", layers: ["base", protocol], packages: [] },
  { path: "model/replica", layers: ["base", protocol, "model/vector"], packages: [] },
  { path: "model/network", layers: ["base", protocol], packages: [] },
  { path: "model/client", layers: ["base", protocol, "model/vector"], packages: [] },
  { path: "model/leaderless", layers: ["base", protocol, "model/vector", "model/replica"], packages: [] },
  { path: "model/checkers", layers: ["base", protocol, "model/vector"], packages: [] },
  {
    path: "model/cluster",
    // The simulation must not depend on its observers.
    layers: [
      ...["base", protocol, "model/vector", "model/replica", "model/leaderless"],
      ...["model/network", "model/client"],
    ],
    packages: [],
  },
  {
    path: "model/observers",
    layers: [
      ...["base", protocol, "model/vector", "model/replica", "model/leaderless"],
      ...["model/network", "model/client", "model/checkers", "model/cluster"],
    ],
    packages: [],
  },
  {
    // Sharding builds on ordinary clusters, which do not know about each other.
    path: "model/shards",
    layers: ["base", protocol, "model/network", "model/replica", "model/client", "model/cluster", "model/observers"],
    packages: ["lru-cache"],
  },
  {
    path: "model/history",
    layers: ["base", protocol, "model/cluster", "model/observers", "model/shards"],
    packages: [],
  },
  {
    path: "model/causes",
    layers: ["base", protocol, "model/checkers", "model/cluster", "model/observers", "model/history"],
    packages: [],
  },
  {
    path: "model/report",
    layers: [
      "base",
      protocol,
      "model/network",
      "model/replica",
      "model/cluster",
      "model/observers",
      "model/shards",
      "model/history",
    ],
    packages: [],
  },

  ...Object.entries(dataFolders).map(([folder, imported]) => ({
    path: inData(folder),
    layers: ["base", "model", ...imported.map(inData)],
    packages: dataPackages[folder] ?? [],
  })),
  { path: "drill", layers: ["base", "model", "data"], packages: ["zod"] },
  {
    path: "host",
    layers: ["base", "model", "data", "drill"],
    packages: ["comlink", "onnxruntime-web", "@huggingface/tokenizers"],
  },
  {
    path: "cli",
    layers: ["base", "model", "data", "drill", "host"],
    packages: ["node:", "json-schema-to-typescript", "lru-cache", "string-width"],
  },
  // The worker of a phone computes the run, and judges an answer with the page's own pure functions.
  {
    path: "phone/run",
    layers: ["base", "model", "data", "host", "view/store", "view/narration", inUi("drawing/productImages")],
    packages: [],
  },
  // The phones' page uses only the view's colours and product images.
  { path: "phone", layers: ["base", "data", "phone/run", inUi("drawing/productImages")], packages: [] },
  { path: "build", layers: [], packages: ["node:", "postcss-custom-media", "vite"] },

  // The view may import only the model's protocol.
  { path: "view/names", layers: ["base", protocol], packages: [] },
  { path: "view/store", layers: ["base", protocol, "view/names"], packages: ["zustand"] },
  { path: "view/layout", layers: ["base", protocol, "view/names"], packages: ["d3"] },
  { path: "view/narration", layers: ["base", protocol, "view/names", "view/store"], packages: [] },
  // This folder writes the words that the message diagram's layout places.
  {
    path: "view/narration/messageDiagram",
    layers: ["base", protocol, "view/names", "view/store", "view/layout", "view/narration"],
    packages: ["d3"],
  },
  {
    path: "view/controllers",
    layers: [
      "base",
      protocol,
      "data",
      "drill",
      "view/names",
      "view/store",
      "view/layout",
      "view/narration",
      "view/storage",
    ],
    packages: [],
  },
  { path: "view/storage", layers: ["base", protocol, "data", "drill"], packages: ["idb", "zod"] },
  ...shared.map((path, place) => uiLayer(path, shared.slice(0, place))),
  ...Object.entries(features).map(([feature, imported]) => uiLayer(inUi(feature), [...shared, ...imported.map(inUi)])),
  // The files directly in shell assemble the page, so they may import all of the view.
  uiLayer(inUi("shell"), ["view"]),
];

/** Files that may use their own breakpoints, each with its reason. */
const sizeDebts: readonly string[] = [
  // An iframe can have any shape, so the text goes where there is more space.
  "shell/embed/embed.css",
  // These depend on the width of their container, which changes with the open panels.
  "views/cluster/shards/shardActivity.css",
  "teaching/presenter/present.css",
].map(inUi);

const pureFolders = ["base", "model"];
/** The embeddings in data and the drill's scripts feed the run hash, so they must also be identical in every engine. */
const exactFolders = [...pureFolders, "data", "drill"];

/** The replicas implement the quorum rules, and the checkers must not trust them. All other code asks for the rules. */
const majorityCounters = ["base/ids.ts", `${protocol}/`, "model/replica/", "model/checkers/"];

interface SourceFile {
  readonly file: string;
  readonly text: string;
}

const root = fileURLToPath(new URL("..", import.meta.url));
const sources = readSources("src");

/** The files that set the timeouts for all tests. */
const limitSetters = new Set(["timeouts.ts", "patchWaitTimeouts.ts", "viewSetup.ts", "playwright.config.ts"]);

describe("the source", () => {
  it("is found", () => {
    expect(sources.length).toBeGreaterThan(0);
  });

  it("imports only what the table of layers allows", () => {
    expectNone(sources.flatMap(({ file, text }) => importViolations(file, text, layers)));
  });

  it("has a row for each folder of view/ui, which names only features below it", () => {
    const folders = new Set(within([ui]).map(({ file }) => posix.dirname(file)));
    expect([...folders].filter((folder) => !layers.some(({ path }) => path === folder)).sort()).toEqual(
      [...foundationFolders, ...innerFolders].map(inUi),
    );
    expect(Object.keys(features).filter((feature) => !folders.has(inUi(feature)))).toEqual([]);
    expect(rowsThatLookUp(features)).toEqual([]);
  });

  it("has a row for each folder of data, which names only folders below it", () => {
    expect(listFolders("data")).toEqual(Object.keys(dataFolders).toSorted());
    expect(rowsThatLookUp(dataFolders)).toEqual([]);
  });

  it("has groups in view/ui that import in one direction", () => {
    expect(listFolders(ui)).toEqual(groups.toSorted());
    expect(importsOfHigherGroups(features)).toEqual([]);
  });

  it("has a folder for each view", () => {
    expect(listFolders(inUi("views"))).toEqual([...VIEW_NAMES, "parts"].toSorted());
  });

  it("has no files that import one another in a circle, not even for their types", () => {
    expect(findImportCycles(sources)).toEqual([]);
  });

  it("reaches for no clock, chance, timer, locale or global object in base and model", () => {
    expectNone(within(pureFolders).flatMap(({ file, text }) => purityViolations(file, text)));
  });

  it("computes only what every engine computes alike in base, model, data and drill", () => {
    expectNone(within(exactFolders).flatMap(({ file, text }) => exactnessViolations(file, text)));
  });

  it("waits for nothing in model", () => {
    expectNone(within(["model"]).flatMap(({ file, text }) => asyncViolations(file, text)));
  });

  it("computes majorities only in the protocol, the replicas and the checkers", () => {
    const others = sources.filter(({ file }) => !majorityCounters.some((path) => file.startsWith(path)));
    expectNone(others.flatMap(({ file, text }) => quorumArithmeticViolations(file, text)));
  });

  it("never compares a cluster's kind or protocol with a name", () => {
    expectNone(sources.flatMap(({ file, text }) => kindComparisonViolations(file, text)));
  });

  it("writes the page's state only in view/store", () => {
    expectNone(sources.flatMap(({ file, text }) => stateWriterViolations(file, text)));
    expect(createViewStore()).not.toHaveProperty("setState");
  });

  it("changes the run only through the queue of intentions", () => {
    expectNone(sources.flatMap(({ file, text }) => queueBypassViolations(file, text)));
  });

  it("overrules the type checker nowhere", () => {
    expectNone(sources.flatMap(({ file, text }) => escapeViolations(file, text)));
  });

  it("names only defined breakpoints, because browsers ignore a rule with any other name", () => {
    const names = readSources("src", /\.css$/).flatMap(({ text }) =>
      [...text.matchAll(/@media[^{]*/g)].flatMap(([query]) => query.match(/--[\w-]+/g) ?? []),
    );
    expect(names).toContain("--phone");
    expect(names.filter((name) => !(name in CUSTOM_MEDIA_QUERIES))).toEqual([]);
  });

  it("asks for no size but those of the three windows, except in the files that are listed as debts", () => {
    const files = [...sources, ...readSources("src", /\.css$/)].filter(
      ({ file }) => file !== inUi("shared/browser/breakpoints.ts"),
    );
    const found = files.flatMap(({ file, text }) => sizeQueryViolations(file, text));
    expectNone(found.filter(({ file }) => !sizeDebts.includes(file)));
    const paid = sizeDebts.filter((debt) => !found.some(({ file }) => file === debt));
    expect(paid, "take these off the list").toEqual([]);
  });

  it("has a README for each top-level folder, and for each main part of model and view", () => {
    const folders = new Set(sources.flatMap(({ file }) => /^(?:(?:model|view)\/)?\w+\//.exec(file) ?? []));
    expect([...folders].filter((folder) => !existsSync(posix.join(root, "src", folder, "README.md")))).toEqual([]);
  });
});

describe("the tests", () => {
  it("of view/ui lie in folders that its source has too", () => {
    const folders = new Set(readSources(`test/${ui}`).map(({ file }) => posix.dirname(file)));
    expect([...folders].filter((folder) => folder === "." || !existsSync(posix.join(root, "src", ui, folder)))).toEqual(
      [],
    );
  });

  it("set no limits of time of their own", () => {
    // The real databases' clients are not tests, and their libraries have an option called "timeout".
    const tests = readSources("test").filter(({ file }) => !/^bench\/|^real\/adapters\/\w+Client\.ts$/.test(file));
    const others = tests.filter(({ file }) => !limitSetters.has(posix.basename(file)));
    expect(others.length).toBeGreaterThan(0);
    expectNone(others.flatMap(({ file, text }) => customTimeoutViolations(posix.join("../test", file), text)));
  });
});

describe("the lock file", () => {
  it("names no registry, so that it works with anybody's", () => {
    expect(readFileSync(posix.join(root, "package-lock.json"), "utf8")).not.toContain('"resolved"');
  });
});

describe("the table of layers", () => {
  const imports = (file: string, text: string) => importViolations(file, text, layers).map(describeViolation);

  it("allows a layer itself, what stands in its row, and the packages of its row with their parts", () => {
    expect(
      imports(
        "view/ui/views/cluster/stage/Stage.tsx",
        `import { useStore } from "zustand";
        import { Dialog } from "@base-ui/react/dialog";
        import { micros } from "../../../../../base/units.ts";
        import { selectLag } from "../../../../store/selectors.ts";
        import type { Frame } from "../../../../../model/protocol/frame.ts";
        import { drawLinks } from "../../../drawing/figures/links.ts";
        import "./stage.css";`,
      ),
    ).toEqual([]);
  });

  it("names file, line, import and rule", () => {
    expect(imports("base/heap.ts", `// A heap.\nimport { Term } from "../model/protocol/ids.ts";`)).toEqual([
      'src/base/heap.ts:2: imports "../model/protocol/ids.ts": base may import no other layer, and this is model/protocol',
    ]);
  });

  it.each([
    ["an import", `import { step } from "../../../model/replica/step.ts";`],
    ["an import of types", `import type { Replica } from "../../../model/replica/step.ts";`],
    ["an import for its effects", `import "../../../model/replica/step.ts";`],
    ["a dynamic import", `const later = () => import("../../../model/replica/step.ts");`],
    ["a dynamic import in backticks", "const later = () => import(`../../../model/replica/step.ts`);"],
    ["the import of a type in place", `type Replica = import("../../../model/replica/step.ts").Replica;`],
    ["a re-export", `export { step } from "../../../model/replica/step.ts";`],
    ["a re-export of everything", `export * from "../../../model/replica/step.ts";`],
    [
      "a worker's address",
      `new Worker(new URL("../../../model/replica/step.ts", import.meta.url), { type: "module" });`,
    ],
    ["an address with a query", `import step from "../../../model/replica/step.ts?worker&inline";`],
  ])("sees %s", (_, text) => {
    expect(imports("view/ui/shell/App.tsx", text)).toHaveLength(1);
  });

  it.each([
    ["view/ui/shell/App.tsx", "comlink"],
    ["view/ui/shell/App.tsx", "../../../host/session.ts"],
    ["view/ui/shell/App.tsx", "../../../model/verdict/promises.ts"],
    ["view/ui/shared/actions/keyboard.ts", "../controls/Tip.tsx"],
    ["view/ui/shared/actions/keyboard.ts", "../../shell/App.tsx"],
    ["view/ui/shared/controls/NumberField.tsx", "../../shell/panels/settings/settings.ts"],
    ["view/ui/shell/timeline/TimePanel.tsx", "../dialogs/Dialogs.tsx"],
    ["view/ui/shell/panels/search/SearchPanel.tsx", "../SidePanel.tsx"],
    ["view/ui/views/map/EmbeddingMap.tsx", "../../shell/panels/search/SearchPanel.tsx"],
    ["view/store/slices.ts", "react"],
    ["view/store/slices.ts", "../ui/shell/App.tsx"],
    ["view/store/slices.ts", "../layout/ring.ts"],
    ["view/layout/ring.ts", "zustand"],
    ["view/layout/ring.ts", "../../data/catalogue.ts"],
    ["model/protocol/frame.ts", "../vector/digest.ts"],
    ["model/replica/step.ts", "../cluster/eventLoop.ts"],
    ["model/replica/step.ts", "../network/link.ts"],
    ["model/network/link.ts", "../replica/step.ts"],
    ["model/client/session.ts", "../network/link.ts"],
    ["model/checkers/guarantees.ts", "../replica/step.ts"],
    ["model/cluster/eventLoop.ts", "../history/checkpoint.ts"],
    ["model/cluster/eventLoop.ts", "../watch/monitor.ts"],
    ["model/cluster/eventLoop.ts", "../verdict/promises.ts"],
    ["model/cluster/eventLoop.ts", "../../host/session.ts"],
    ["model/vector/search.ts", "d3"],
    ["data/datasets/catalogue.ts", "../../view/store/slices.ts"],
    ["data/datasets/catalogue.ts", "react"],
    ["data/datasets/catalogue.ts", "../scenarios/schema.ts"],
    ["data/databases/qdrant.ts", "../../drill/failureTable.ts"],
    ["data/looseFile.ts", "../base/units.ts"],
    ["drill/runDrill.ts", "../host/workerPool.ts"],
    ["host/session.ts", "../view/store/slices.ts"],
    ["host/session.ts", "node:fs"],
    ["cli/run.ts", "../view/store/slices.ts"],
    ["main.tsx", "./lab/run.ts"],
    ["base/heap.ts", "d3"],
    ["view/layout/ring.ts", "d3-array"],
  ])("forbids %s to import %s", (file, specifier) => {
    expect(imports(file, `import "${specifier}";`)).toHaveLength(1);
  });

  it("sees a row that names a feature above it, or none", () => {
    expect(rowsThatLookUp({ low: ["high", "gone"], high: ["low"] })).toEqual(["low: high", "low: gone"]);
  });

  it("sees a feature that imports from a higher group", () => {
    const table = { "views/map": ["drawing/figures", "views/parts"], "files/scenarios": ["views/map"] };
    expect(importsOfHigherGroups(table)).toEqual(["files/scenarios: views/map"]);
  });

  it("sees a circle of files, by whatever kind of import, and names each of its files", () => {
    const files = [
      { file: "base/a.ts", text: `import type { B } from "./b.ts";` },
      { file: "base/b.ts", text: `export { c } from "../model/c.ts";` },
      { file: "model/c.ts", text: `const later = () => import("../base/a.ts"); import "./d.ts";` },
      { file: "model/d.ts", text: `import "../base/e.ts";` },
      { file: "base/e.ts", text: "export const end = 1;" },
    ];
    expect(findImportCycles(files)).toEqual(["base/a.ts, base/b.ts, model/c.ts"]);
    expect(findImportCycles(files.slice(2))).toEqual([]);
  });

  it("forbids what leads out of src, to no layer, or to a file without its extension", () => {
    const text = `import "../../test/support/cluster.ts"; import "../colours.ts"; import "./heap"; import "/src/base/heap.ts";`;
    expect(imports("base/rng.ts", text)).toHaveLength(4);
  });

  it("forbids a file that no row is for", () => {
    expect(imports("helpers/misc.ts", "export const one = 1;")).toEqual([
      "src/helpers/misc.ts:1: this file: belongs to no layer of the table in test/architecture.test.ts",
    ]);
  });

  it("forbids imports that cannot be read", () => {
    const text = `export const f = (at: string) => [import(at), new URL(at, import.meta.url), import.meta.glob("./*.ts")];
      /// <reference path="../view/ui/shell/App.tsx" />`;
    expect(imports("host/spawn.ts", text)).toHaveLength(4);
  });

  it("is not misled by comments and strings", () => {
    const text = `// import "react";\n/* export * from "d3" */\nexport const example = 'import "zustand";';`;
    expect(imports("base/heap.ts", text)).toEqual([]);
  });
});

describe("the rules of the pure folders", () => {
  const found = (violations: readonly Violation[]) => violations.map((violation) => violation.found);

  it.each([
    ["const at = Date.now();", "Date"],
    ["const at = new Date();", "Date"],
    ["const at = performance.now();", "performance"],
    ["setTimeout(() => {}, 0);", "setTimeout"],
    ["setInterval(() => {}, 0);", "setInterval"],
    ["queueMicrotask(() => {});", "queueMicrotask"],
    ["const later = { setTimeout };", "setTimeout"],
    ["fetch('/items');", "fetch"],
    ["const id = crypto.randomUUID();", "crypto"],
    ["const clock = globalThis['Da' + 'te'];", "globalThis"],
    ["ids.sort((a, b) => a.localeCompare(b));", "localeCompare"],
    ["ids.sort((a, b) => a['localeCompare'](b));", "localeCompare"],
    ["const text = (1.5).toLocaleString();", "toLocaleString"],
  ])("see that %s is not pure", (text, name) => {
    expect(found(purityViolations("model/replica/step.ts", text))).toEqual([name]);
  });

  it("leave alone what only has the same name, and what is said about it", () => {
    const text = `// Date.now() would be wrong here.
      const window = 3;
      interface Clock { performance: number; Date: string }
      export const read = (clock: Clock) => clock.performance + clock.Date + "setTimeout";
      export { read as fetch };`;
    expect(purityViolations("model/replica/step.ts", text)).toEqual([]);
  });

  it.each([
    ["Math.random()", "Math.random"],
    ["Math.log(2)", "Math.log"],
    ["Math.exp(2)", "Math.exp"],
    ["Math.pow(2, 3)", "Math.pow"],
    ["Math.sin(2)", "Math.sin"],
    ["Math.cos(2)", "Math.cos"],
    ["Math.tan(2)", "Math.tan"],
    ["Math.cbrt(2)", "Math.cbrt"],
    ["Math.hypot(2, 3)", "Math.hypot"],
    ["Math['exp'](2)", "Math as a value"],
    ["((maths) => maths)(Math)", "Math as a value"],
    ["2 ** x", "**"],
    ["(x **= 2)", "**="],
  ])("see that %s differs between engines", (expression, name) => {
    const text = `let x = 2; const { floor } = { floor: 1 }; export const y = ${expression};`;
    expect(found(exactnessViolations("model/vector/digest.ts", text))).toEqual([name]);
  });

  it("see Math taken apart", () => {
    expect(found(exactnessViolations("base/rng.ts", "const { exp } = Math;"))).toEqual(["Math as a value"]);
  });

  it("allow exact arithmetic", () => {
    const text = `export const f = (x: number) => Math.sqrt(x) + Math.floor(x / 3) * Math.imul(x | 0, 7) - Math.PI;
      export const limit = 2n ** 64n;`;
    expect(exactnessViolations("base/hash.ts", text)).toEqual([]);
  });

  it.each([
    ["async function f() {}", ["async"]],
    ["const f = async () => {};", ["async"]],
    ["class A { async f() {} }", ["async"]],
    ["const f = { async *g() {} };", ["async"]],
    ["async () => { await g(); };", ["async", "await"]],
    ["async () => { for await (const x of y) z(x); };", ["async", "for await"]],
  ])("see that %s waits", (text, waits) => {
    expect(found(asyncViolations("model/cluster/eventLoop.ts", text))).toEqual(waits);
  });

  it.each([
    ["const a = b as any;", "as any"],
    ["const a = b as unknown as Replica;", "as unknown as"],
    ["const a = (b as unknown) as Replica;", "as unknown as"],
    ["// @ts-ignore\nconst a = b;", "@ts-ignore"],
    ["/* @ts-ignore */ const a = b;", "@ts-ignore"],
    ["// @ts-nocheck\nconst a = b;", "@ts-nocheck"],
  ])("see that %s overrules the type checker", (text, silenced) => {
    expect(found(escapeViolations("view/ui/shell/App.tsx", text))).toEqual([silenced]);
  });

  it("allow what the type checker checks", () => {
    const text = `const a = b as const; const c = d as unknown; const e = f as Term; const g = "as any";`;
    expect(escapeViolations("view/ui/shell/App.tsx", text)).toEqual([]);
  });

  it.each([
    [`it("is quick", () => {}, 1_000);`, "1_000"],
    [`it.each([1, 2])("is quick: %i", async (count) => {}, 2 * minutes);`, "2 * minutes"],
    [`describe("all of them", { timeout: 60_000 }, () => {});`, "timeout"],
    ["beforeAll(() => build(), PATIENCE);", "PATIENCE"],
    ["await vi.waitFor(() => expect(value).toBe(1), 5_000);", "5_000"],
    [`await screen.findByRole("table", {}, { timeout: 5_000 });`, "timeout"],
    ["vi.setConfig({ testTimeout: 30_000 });", "testTimeout"],
    ["test.setTimeout(240_000);", "setTimeout"],
  ])("see that %s sets a limit of its own", (text, limit) => {
    expect(found(customTimeoutViolations("../test/view/app.test.ts", text))).toEqual([limit]);
  });

  it("allow a test to wait, and to speak of a replica's timeout", () => {
    const text = `it("waits", async () => { await vi.waitFor(() => f(), { interval: 5 }); setTimeout(g, 5); });
      const timeout = { electionTimeout: 150 }; it.each([[() => 1, 2]])("gives %s", (make, value) => {});`;
    expect(customTimeoutViolations("../test/view/app.test.ts", text)).toEqual([]);
  });

  it("refuse a file that cannot be parsed, rather than pass it", () => {
    expect(() => purityViolations("base/rng.ts", "const = ;")).toThrow("base/rng.ts cannot be parsed");
  });
});

describe("the rule against copies of the quorum rules", () => {
  it.each(["up >= majorityOf(total)", "Math.floor(total / 2) + 1", "here * 2 > voters.length"])("sees %s", (text) => {
    expect(quorumArithmeticViolations("view/ui/shell/App.tsx", text)).toHaveLength(1);
  });
});

describe("the rule against comparing kinds of cluster", () => {
  it.each([
    `kindOfCluster(cluster) === "led"`,
    `cluster.mode !==\n "leaderless"`,
    `"led" === kind`,
    `modes.includes("leaderless")`,
    `protocolOf(cluster) === "raft"`,
    `switch (kind) { case "led": }`,
  ])("sees %s", (text) => {
    expect(kindComparisonViolations("view/ui/shell/App.tsx", text)).toHaveLength(1);
  });

  it("allows the names as values", () => {
    expect(
      kindComparisonViolations("view/ui/shell/App.tsx", `const kind = "led"; choose({ mode: "leaderless" });`),
    ).toEqual([]);
  });
});

describe("the rule against other writers of the state", () => {
  it.each(["store.patchState({ view });", "const { patchState } = services.store;"])("sees %s", (text) => {
    expect(stateWriterViolations("view/ui/shell/App.tsx", text)).toHaveLength(1);
    expect(stateWriterViolations("view/controllers/storyActions.ts", text)).toHaveLength(1);
    expect(stateWriterViolations("view/store/applyFrame.ts", text)).toEqual([]);
  });
});

describe("the rule against bypassing the intentions", () => {
  it.each(["let session: ClusterSession;", "new SerialQueue();", "store.getState().recordChange(step);"])(
    "sees %s",
    (text) => {
      expect(queueBypassViolations("view/controllers/storyActions.ts", text)).toHaveLength(1);
      expect(queueBypassViolations("view/controllers/intentions/runTransaction.ts", text)).toEqual([]);
    },
  );
});

describe("the rule of the three windows", () => {
  it.each([
    ["bar.css", "@media (max-width: 720px) { p { margin: 0; } }"],
    ["bar.css", "@media (--phone),\n  (min-height: 30em) { p { margin: 0; } }"],
    ["bar.css", "@media (max-aspect-ratio: 1 / 1) { p { margin: 0; } }"],
    ["bar.css", "@container stage (width < 1000px) { p { margin: 0; } }"],
    ["Toolbar.tsx", `useMedia("(pointer: coarse) and (min-width: 951px)");`],
    ["Toolbar.tsx", `matchMedia("(600px < width <= 900px)");`],
    ["Toolbar.tsx", "const isNarrow = window.innerWidth < 900;"],
  ])("sees a size in %s: %s", (file, text) => {
    expect(sizeQueryViolations(file, text)).toHaveLength(1);
  });

  it("allows the windows by name, other queries, and sizes that are no query", () => {
    const sheet = "@media (--phone), (--low) { p { max-width: 9em; } } @media (pointer: coarse) { p { height: 0; } }";
    const script = "useMedia(PHONE); const half = (width: number) => left > innerWidth / 2;";
    expect([...sizeQueryViolations("bar.css", sheet), ...sizeQueryViolations("Toolbar.tsx", script)]).toEqual([]);
  });
});

function readSources(below: string, ending = /\.tsx?$/): SourceFile[] {
  const folder = posix.join(root, below);
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => ending.test(file))
    .sort()
    .map((file) => ({ file, text: readFileSync(posix.join(folder, file), "utf8") }));
}

function within(folders: readonly string[]): SourceFile[] {
  return sources.filter(({ file }) => folders.some((folder) => file.startsWith(`${folder}/`)));
}

function rowsThatLookUp(table: typeof features): string[] {
  const order = Object.keys(table);
  return Object.entries(table).flatMap(([feature, imported], place) =>
    imported.filter((other) => !order.slice(0, place).includes(other)).map((other) => `${feature}: ${other}`),
  );
}

function importsOfHigherGroups(table: typeof features): string[] {
  const rankOf = (feature: string) => groups.findIndex((group) => `${feature}/`.startsWith(`${group}/`));
  return Object.entries(table).flatMap(([feature, imported]) =>
    imported.filter((other) => rankOf(other) > rankOf(feature)).map((other) => `${feature}: ${other}`),
  );
}

function listFolders(below: string): string[] {
  const entries = readdirSync(posix.join(root, "src", below), { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : [])).toSorted();
}

function expectNone(violations: readonly Violation[]): void {
  expect(violations.map(describeViolation)).toEqual([]);
}
