// The line to the room, with a stand-in for its server.
import { expect, it, onTestFinished, vi } from "vitest";
import { forgetClassKey, takeClassKey } from "../../../../src/view/storage/classKey.ts";
import { RoomLine } from "../../../../src/view/ui/present/roomLine.ts";

it("fills the room again when its tab gets the focus, since another tab may have led meanwhile", async () => {
  const key = "a".repeat(32);
  location.hash = `#lead=${key}`;
  takeClassKey();
  const posted: unknown[] = [];
  vi.stubGlobal("fetch", async (_: string, { body, signal }: RequestInit) => {
    if (typeof body === "string") posted.push(JSON.parse(body));
    const read = () => new Promise((resolve) => signal?.addEventListener("abort", () => resolve({ done: true })));
    const events = { pipeThrough: () => ({ getReader: () => ({ read }) }) };
    return { ok: true, status: 200, headers: new Map([["Content-Type", "text/event-stream"]]), body: events };
  });
  const onEnd = vi.fn();
  const line = new RoomLine({ onEvent: () => undefined, onEnd });
  onTestFinished(() => {
    line.close();
    forgetClassKey(key);
    vi.unstubAllGlobals();
  });
  const order = { kind: "door", isOpen: false } as const;
  line.say(order);
  await expect.poll(() => posted).toEqual([order]);
  window.dispatchEvent(new Event("focus"));
  await expect.poll(() => posted).toEqual([order, order]);
  expect(onEnd).not.toHaveBeenCalled();
});
