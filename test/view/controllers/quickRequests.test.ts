import { expect, it, vi } from "vitest";
import { clientId } from "../../../src/base/ids.ts";
import { sendItemRequest } from "../../../src/view/controllers/following/itemRequests.ts";
import { createHeadlessPage } from "../../support/headlessPage.ts";

it("sends a quick second request only after the first one's step, during which it would be refused", async () => {
  const page = await createHeadlessPage();
  page.store.getState().chooseItem("p-001");
  page.store.getState().openPanel("write");
  const [command, seekStep] = [vi.spyOn(page.session, "command"), vi.spyOn(page.session, "seekStep")];
  const read = (client: number) => sendItemRequest(page, { kind: "read", client: clientId(client), id: "p-001" });
  expect(await Promise.all([read(1), read(2)])).toEqual([true, true]);
  expect(command.mock.invocationCallOrder[1]).toBeGreaterThan(seekStep.mock.invocationCallOrder[0] ?? Infinity);
});
