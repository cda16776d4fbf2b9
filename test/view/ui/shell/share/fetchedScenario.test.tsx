// A scenario that the URL names is decoded like one that the user opens.
import { afterEach, expect, it, vi } from "vitest";
import { openFromUrlQuery } from "../../../../../src/view/ui/shell/share/urlQuery.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";

afterEach(() => void vi.unstubAllGlobals());

it("refuses a fetched scenario that is not UTF-8", async () => {
  const scenario = '{"format": "replicascope-scenario", "version": 1, "title": "Müller"}';
  vi.stubGlobal("fetch", async () => new Response(Buffer.from(scenario, "latin1")));
  const { services, session, store } = await renderDialogs();
  await openFromUrlQuery(services, "?scenario=files/mine.json");
  expect(store.getState().notice?.text).toMatch(/“files\/mine\.json” cannot be opened: the file is not UTF-8 text/);
  expect(session.opened).toEqual([]);
});
