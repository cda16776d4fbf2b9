// Whatever a user made survives a reload, a second tab, a new run and full storage, or they are told. Real pages take
// random steps on one browser profile, and a model lists the work that must still be stored after each step.
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { registerLoadedTable, unloadAllBut } from "../../../../../src/data/datasets/loadedDatasets.ts";
import { parseRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { inputsDigest } from "../../../../../src/data/scenarios/exportScenario.ts";
import { defaultInputs } from "../../../../../src/host/firstRun.ts";
import { systemClock } from "../../../../../src/host/realClock.ts";
import { HostedSession } from "../../../../../src/host/session.ts";
import { tryCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { intention } from "../../../../../src/view/controllers/intentions/intention.ts";
import { restartRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { MAX_AUTOSAVES } from "../../../../../src/view/storage/eviction.ts";
import { storeLesson } from "../../../../../src/view/storage/lessonStorage.ts";
import type { StoredRun } from "../../../../../src/view/storage/storedWork.ts";
import { StorageFullError, WorkStorage } from "../../../../../src/view/storage/workStorage.ts";
import { storeVectors } from "../../../../../src/view/ui/files/importVectors/storedVectors.ts";
import { UNLOAD_DELAY_MS } from "../../../../../src/view/ui/files/importVectors/vectorsInUse.ts";
import { startImportedRun } from "../../../../../src/view/ui/shell/share/importedRun.ts";
import { openSavedRun } from "../../../../../src/view/ui/shell/share/openSavedRun.ts";
import {
  AUTOSAVE_INTERVAL_MS,
  getRunSaver,
  PLAYHEAD_SAVE_DELAY_MS,
} from "../../../../../src/view/ui/shell/share/runSaver.ts";
import { createProfile, type Profile } from "../../../../support/browserStorage.ts";
import { caseCount } from "../../../../support/cases.ts";
import { connectRun } from "../../../../support/connectRun.ts";
import { InlineHost } from "../../../../support/inlineHost.ts";
import { inlineServices } from "../../../../support/inlineServices.ts";
import { readVectorTable, sampleNumpyFile } from "../../../../support/sampleVectorFiles.ts";

const MAX_TABS = 3;
const TABLES = await Promise.all(
  Array.from({ length: 8 }, (_, index) => readVectorTable(`${index}.npy`, sampleNumpyFile(40 + 30 * index))),
);

/** Opens the default run, and then the tab's autosave if there is one, as the page does. */
async function openPage(profile: Profile, former?: ReturnType<Profile["openTab"]>) {
  const hosts = { host: new InlineHost(), hostShard: () => new InlineHost() };
  const session = new HostedSession({ ...hosts, datasetByName, clock: systemClock });
  await session.pause();
  await session.open(defaultInputs(), seconds(1));
  const services = { ...connectRun(session), ...inlineServices };
  await services.feed.refresh();
  const tab = profile.openTab(former?.storage);
  const saver = await getRunSaver(services, true, tab);
  const autosave = await saver.storage.getRun(saver.tab);
  if (autosave !== undefined) await openSavedRun(services, autosave, false);
  saver.start();
  await saver.autosave();
  return {
    services,
    saver,
    tab,
    readWork: async () => inputsDigest((await session.inputs()).inputs),
    /** Waits for the queue, and for the autosaves that follow its intentions. */
    settle: async () => {
      await vi.waitUntil(() => !services.intentions.isBusy, { interval: 1 });
      await saver.listOtherRuns();
    },
    close: () => {
      saver.stop();
      tab.close();
      session.close();
    },
  };
}

type Page = Awaited<ReturnType<typeof openPage>>;

/** Names the work in a stored run without trusting its details. The runs that fill the profile are their own name. */
function readStoredWork({ text }: StoredRun): string {
  const parsed = parseRunDocument(text);
  return parsed.ok ? inputsDigest(parsed.content.inputs) : text;
}

const KINDS = [
  "act",
  "act",
  "act",
  "restart",
  "actAndRestart",
  "import",
  "import",
  "save",
  "open",
  "rename",
  "lesson",
] as const;
const TAB_KINDS = ["reload", "newTab", "closeTab", "fill", "free"] as const;

const anyStep = fc.record({
  kind: fc.constantFrom(...KINDS, ...TAB_KINDS),
  tab: fc.nat(MAX_TABS - 1),
  choice: fc.nat(TABLES.length - 1),
});

type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

/** How often each kind of loss and refusal has happened, so that the test cannot pass without them. */
const seen = { eviction: 0, refusal: 0, leftRun: 0 };

async function checkSteps(profile: Profile, fillerCount: number, steps: readonly Step[]): Promise<void> {
  const storage = await WorkStorage.open(vi.fn());
  const filler = { kind: "auto", name: "", seed: 1, at: seconds(1), actions: 1 } as const;
  for (let index = 0; index < fillerCount; index += 1) {
    const details = { digest: `${index}`, isOwn: true, description: "" };
    await storage.putAutosave({ ...filler, id: `${index}`, savedAt: index, text: `filler ${index}`, details });
  }
  const pages = [await openPage(profile)];
  const defaultWork = inputsDigest(defaultInputs());
  /** The work of each open tab, as of its last action that was saved. */
  const savedWork = new Map<Page, string>();
  const namedWork = new Map<string, string>();
  const lessonImports = new Set<string>();
  let actionCount = 0;

  const act = async ({ services }: Page) => {
    actionCount += 1;
    const lag = { kind: "lag", replicaId: replicaId(2), delay: millis(100 + actionCount) } as const;
    expect(await tryCommand(services, lag)).toMatchObject({ isAccepted: true });
  };

  /** Returns the work that the step has made and replaced at once. */
  async function take({ kind, choice }: Step, page: Page): Promise<string | undefined> {
    const { services, saver } = page;
    const table = assertDefined(TABLES[choice], "a table");
    if (kind === "act") await act(page);
    if (kind === "restart") await restartRun(services);
    if (kind === "import") {
      await storeVectors(services, table);
      await startImportedRun(services, table, 3);
    }
    if (kind === "fill") profile.quota.limit = choice < 3 ? 0 : profile.quota.measure() + 300 * (choice - 3);
    if (kind === "free") profile.quota.limit = Number.POSITIVE_INFINITY;
    if (kind === "newTab" && pages.length < MAX_TABS) pages.push(await openPage(profile));
    if (kind === "actAndRestart") {
      const readWork = intention(page.readWork, { isBlind: true });
      return (await Promise.all([act(page), readWork(services), restartRun(services)]))[1];
    }
    if (kind === "save") {
      const name = `Run ${namedWork.size}`;
      const [outcome] = await Promise.allSettled([saver.saveAs(name)]);
      if (outcome.status === "fulfilled") namedWork.set(name, await page.readWork());
      else expect(outcome.reason).toBeInstanceOf(StorageFullError);
    }
    const listed = (await saver.listOtherRuns()).filter(({ text }) => !text.startsWith("filler"))[choice % 3];
    if (kind === "open" && listed !== undefined) await openSavedRun(services, listed, true);
    if (kind === "rename" && listed?.kind === "auto" && profile.quota.limit === Number.POSITIVE_INFINITY) {
      const name = `Run ${namedWork.size}`;
      await saver.rename(listed, name);
      namedWork.set(name, readStoredWork(listed));
    }
    if (kind === "lesson" && (await storage.getTable(table.data.digest)) !== undefined) {
      storeLesson({ id: `${choice}`, text: JSON.stringify(table.data) });
      lessonImports.add(table.data.digest);
    }
    if (kind === "reload" || (kind === "closeTab" && pages.length > 1)) {
      const work = savedWork.get(page);
      page.close();
      savedWork.delete(page);
      const reloaded = kind === "reload" ? [await openPage(profile, page.tab)] : [];
      pages.splice(pages.indexOf(page), 1, ...reloaded);
      for (const next of reloaded) {
        expect(await next.readWork()).toBe(work ?? defaultWork);
        if (work !== undefined) savedWork.set(next, work);
      }
    }
    return undefined;
  }

  const readStorage = async () => ({ runs: await storage.listRuns(), imports: await storage.listImports() });

  for (const step of steps) {
    const page = assertDefined(pages[step.tab % pages.length], "a tab");
    const [before, workBefore, savedBefore] = [await readStorage(), await page.readWork(), savedWork.get(page)];
    const passingWork = await take(step, page);
    const isOpen = pages.includes(page);
    for (const { settle } of pages) await settle();
    const after = await readStorage();
    // Only the notice that stays on the screen counts.
    const { notice, dismissNotice } = page.services.store.getState();
    dismissNotice();
    const isRefused = /not being saved/.test(notice?.text ?? "") && notice?.offer?.name === "Download…";
    const storedWork = after.runs.map(readStoredWork);

    // The tab's autosave has each completed action, or the page says that it has not.
    const work = isOpen ? await page.readWork() : workBefore;
    const autosave = after.runs.find(({ id }) => id === page.saver.tab);
    if (isOpen && autosave !== undefined) savedWork.set(page, readStoredWork(autosave));
    if (work !== workBefore && work !== defaultWork && !isRefused) expect(savedWork.get(page)).toBe(work);
    if (passingWork !== undefined && !isRefused) expect(storedWork).toContain(passingWork);
    if (isRefused && step.kind === "act") expect(after).toEqual(before);

    // Open tabs, named runs and lessons lose nothing.
    for (const [{ saver }, saved] of savedWork)
      expect(after.runs.filter(({ id }) => id === saver.tab).map(readStoredWork)).toEqual([saved]);
    const named = after.runs.filter(({ kind }) => kind === "named");
    expect(new Map(named.map((run) => [run.name, readStoredWork(run)]))).toEqual(namedWork);
    for (const { digest } of before.imports) {
      const isUsed = lessonImports.has(digest) || after.runs.some(({ text }) => text.includes(digest));
      if (isUsed) expect(await storage.getTable(digest)).toBeDefined();
    }
    if (step.kind === "import" && !/is not saved/.test(notice?.text ?? "") && !isRefused)
      expect(after.imports.map(({ file }) => file)).toContain(`${step.choice}.npy`);

    // Other work goes only if it was continued, or as the oldest autosave beyond the limit.
    const isContinued = (candidate: string) => step.kind.startsWith("act") && candidate === savedBefore;
    const isWork = (candidate: string) => candidate !== defaultWork && !isContinued(candidate);
    const gone = before.runs.filter((run) => isWork(readStoredWork(run)) && !storedWork.includes(readStoredWork(run)));
    const closed = after.runs.filter(({ id, kind }) => kind === "auto" && !pages.some(({ saver }) => saver.tab === id));
    // A run that the tab has taken back counted as an autosave until then.
    const autosavedWork = new Set(closed.map(readStoredWork));
    if (before.runs.some((run) => run.id.startsWith("left-") && readStoredWork(run) === work)) autosavedWork.add(work);
    if (gone.length > 0) expect(autosavedWork.size).toBeGreaterThanOrEqual(MAX_AUTOSAVES);
    for (const { savedAt } of gone) expect(closed.filter((run) => run.savedAt < savedAt)).toEqual([]);

    // Opening a run again and again adds nothing.
    const left = after.runs.filter(({ id }) => id.startsWith("left-")).map(readStoredWork);
    expect(left).toEqual([...new Set(left)].filter((candidate) => candidate !== defaultWork));
    if (gone.length > 0) seen.eviction += 1;
    if (isRefused) seen.refusal += 1;
    if (left.length > 0) seen.leftRun += 1;
  }
  for (const page of pages) page.close();
}

it("keeps the user's work through any steps", async () => {
  const anyFill = fc.constantFrom(0, 3, MAX_AUTOSAVES - 2, MAX_AUTOSAVES);
  const property = fc.asyncProperty(
    anyFill,
    fc.array(anyStep, { minLength: 25, maxLength: 25 }),
    async (fill, steps) => {
      const profile = createProfile();
      for (const table of TABLES) registerLoadedTable(table);
      vi.stubGlobal("document", new EventTarget());
      vi.stubGlobal("addEventListener", vi.fn());
      vi.stubGlobal("location", { search: "" });
      // Only the saves after actions happen. The pages share this thread's vectors, so none of them may unload any.
      const { setTimeout } = globalThis;
      vi.stubGlobal("setTimeout", (work: () => void, delayMs: number) => {
        const isHeld = [UNLOAD_DELAY_MS, AUTOSAVE_INTERVAL_MS, PLAYHEAD_SAVE_DELAY_MS].includes(delayMs);
        return isHeld ? undefined : setTimeout(work, delayMs);
      });
      try {
        await checkSteps(profile, fill, steps);
      } finally {
        profile.close();
        unloadAllBut([]);
      }
    },
  );
  await fc.assert(property, { seed: 47, numRuns: caseCount(300, 30), endOnFailure: true });
  for (const count of Object.values(seen)) expect(count).toBeGreaterThan(0);
});
