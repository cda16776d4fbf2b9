// What a tab says of newer versions. The browser's side of it, the service worker, is tried end to end.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { rememberVersion } from "../../../src/view/storage/lastVersion.ts";
import { createViewStore, type ViewStore } from "../../../src/view/store/viewStore.ts";
import { keepOffline } from "../../../src/view/ui/keepOffline.ts";

/** The first script of this version, and that of another one in the same folder. */
const script = import.meta.url.replace(/\/test\/view\/ui\/keepOffline\.test\.tsx.*/, "/src/view/ui/keepOffline.ts");
const other = new URL("other.js", script).href;

const TAKEN = "This is a newer Replicascope than at your last visit.";

let worker: EventTarget;

beforeEach(() => {
  localStorage.clear();
  // The document outlives this file, and so do the tabs' listeners, which look for a newer version.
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
  store.setState(state);
  await keepOffline(store);
  return store;
}

const said = (store: ViewStore) => store.getState().notice?.text;

describe("a tab that begins with a newer version", () => {
  it("says so once", async () => {
    expect(said(await openTab())).toBeUndefined();
    expect(said(await openTab())).toBeUndefined();
    rememberVersion(other);
    expect(said(await openTab())).toBe(TAKEN);
    expect(said(await openTab())).toBeUndefined();
  });

  it("says so after a lesson; if that is never left, the next tab does", async () => {
    rememberVersion(other);
    const first = await openTab({ presents: true });
    expect(said(first)).toBeUndefined();
    const second = await openTab({ presents: true });
    second.setState({ presents: false });
    expect(said(second)).toBe(TAKEN);
    expect(said(await openTab())).toBeUndefined();
  });

  it("takes another folder of the same host for another page", async () => {
    rememberVersion(new URL("elsewhere/other.js", script).href);
    expect(said(await openTab())).toBeUndefined();
  });
});

it("a tab keeps saying that a newer version is there", async () => {
  const store = await openTab();
  worker.dispatchEvent(new MessageEvent("message", { data: [script] }));
  expect(said(store)).toBeUndefined();
  worker.dispatchEvent(new MessageEvent("message", { data: [other] }));
  expect(store.getState().notice).toMatchObject({ text: expect.stringMatching(/^A newer version/), stays: true });
});

it("the news comes back after the notice that ends a lesson, until it is dismissed", async () => {
  const store = await openTab({ presents: true });
  const { notify, dismissNotice } = store.getState();
  worker.dispatchEvent(new MessageEvent("message", { data: [other] }));
  store.setState({ presents: false });
  notify("This is the plain cluster.", "undo");
  expect(said(store)).toBe("This is the plain cluster.");
  dismissNotice();
  expect(said(store)).toMatch(/^A newer version/);
  dismissNotice();
  expect(said(store)).toBeUndefined();
  notify("Run hash copied.");
  dismissNotice();
  expect(said(store)).toBeUndefined();
});
