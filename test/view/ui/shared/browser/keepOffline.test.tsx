// Tests the notices about new app versions. The service worker itself is covered by end-to-end tests.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { rememberVersion } from "../../../../../src/view/storage/lastVersion.ts";
import { createViewStore, type ViewStore } from "../../../../../src/view/store/viewStore.ts";
import { enableOfflineSupport } from "../../../../../src/view/ui/shared/browser/offlineSupport.ts";

/** The entry script of this version. `other` stands for another version in the same folder. */
const script = import.meta.url.replace(
  /\/test\/view\/ui\/shared\/browser\/keepOffline\.test\.tsx.*/,
  "/src/view/ui/shared/browser/offlineSupport.ts",
);
const other = new URL("other.js", script).href;

const TAKEN = "Replicascope has been updated since your last visit.";

let worker: EventTarget;

beforeEach(() => {
  localStorage.clear();
  // Listeners that check for updates stay on the document after this file has finished.
  const none = async () => undefined;
  worker = Object.assign(new EventTarget(), { register: none, getRegistration: none });
  vi.stubEnv("MODE", "production");
  vi.stubGlobal("navigator", { serviceWorker: worker });
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

async function openTab(state: Partial<ReturnType<ViewStore["getState"]>> = {}): Promise<ViewStore> {
  const store = createViewStore();
  store.patchState(state);
  await enableOfflineSupport(store);
  return store;
}

const said = (store: ViewStore) => store.getState().notice?.text;

describe("a tab that loads a newer version", () => {
  it("shows a notice once", async () => {
    expect(said(await openTab())).toBeUndefined();
    expect(said(await openTab())).toBeUndefined();
    rememberVersion(other);
    expect(said(await openTab())).toBe(TAKEN);
    expect(said(await openTab())).toBeUndefined();
  });

  it("defers the notice until a presentation ends, even if that is in a later tab", async () => {
    rememberVersion(other);
    const first = await openTab({ isPresenting: true });
    expect(said(first)).toBeUndefined();
    const second = await openTab({ isPresenting: true });
    second.getState().stopPresenting();
    expect(said(second)).toBe(TAKEN);
    expect(said(await openTab())).toBeUndefined();
  });

  it("ignores a deployment in another folder on the same host", async () => {
    rememberVersion(new URL("elsewhere/other.js", script).href);
    expect(said(await openTab())).toBeUndefined();
  });
});

it("shows a persistent notice when an update is available", async () => {
  const store = await openTab();
  worker.dispatchEvent(new MessageEvent("message", { data: [script] }));
  expect(said(store)).toBeUndefined();
  worker.dispatchEvent(new MessageEvent("message", { data: [other] }));
  expect(store.getState().notice).toMatchObject({ text: expect.stringMatching(/^A new version/), isSticky: true });
});

it("restores the update notice after another notice, until it is dismissed", async () => {
  const store = await openTab({ isPresenting: true });
  const { notify, dismissNotice } = store.getState();
  worker.dispatchEvent(new MessageEvent("message", { data: [other] }));
  store.patchState({ isPresenting: false });
  notify("This is the plain cluster.", "undo");
  expect(said(store)).toBe("This is the plain cluster.");
  dismissNotice();
  expect(said(store)).toMatch(/^A new version/);
  dismissNotice();
  expect(said(store)).toBeUndefined();
  notify("Run hash copied.");
  dismissNotice();
  expect(said(store)).toBeUndefined();
});
