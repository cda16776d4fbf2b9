// Diagrams follow a seek at once, and say so while they still show another time. Timers advance only when a test says.
import { act, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { DIM_DELAY_MS, UPDATING_TEXT } from "../../../../../src/view/ui/shared/hooks/diagramLag.ts";
import { useRunQuery } from "../../../../../src/view/ui/shared/hooks/useRunQuery.ts";
import { DiagramFrame } from "../../../../../src/view/ui/views/parts/diagramFrame/DiagramFrame.tsx";
import { DiagramStory } from "../../../../../src/view/ui/views/parts/diagramFrame/DiagramStory.tsx";
import { renderPart } from "../../../../support/renderPart.tsx";

beforeEach(() => vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] }));
afterEach(() => vi.useRealTimers());

const wait = (milliseconds: number) => act(() => vi.advanceTimersByTimeAsync(milliseconds));
const diagram = () => screen.getByRole("region", { name: "Diagram" });
const story = () => screen.getByRole("region", { name: "What happens" });

/** Opens a diagram that is paused at 60 s, and whose queries wait for the test. */
async function open() {
  const waiting: { resolve: (answer: string) => void; reject: (error: Error) => void }[] = [];
  const query = () => new Promise<string>((resolve, reject) => waiting.push({ resolve, reject }));
  function Diagram() {
    const { answer = "", problem } = useRunQuery(query);
    return (
      <>
        <DiagramFrame name="Diagram" title="Diagram">
          <p>{problem ?? answer}</p>
        </DiagramFrame>
        <DiagramStory headline={answer} reason="" />
      </>
    );
  }
  const app = await renderPart(<Diagram />);
  const answer = (text: string) => act(async () => waiting.shift()?.resolve(text));
  await app.emit({ isPlaying: false, virtualNow: seconds(60) });
  while (waiting.length > 0) await answer("late");
  return { ...app, waiting, answer };
}

describe("a diagram", () => {
  it("asks at once after a seek, and is not dimmed if the answer is quick", async () => {
    const { emit, answer } = await open();
    await emit({ virtualNow: seconds(10) });
    expect(diagram()).toHaveAttribute("aria-busy", "true");
    expect(diagram()).not.toHaveAttribute("data-outdated");
    await answer("early");
    expect(diagram()).toHaveTextContent("early");
    await wait(DIM_DELAY_MS);
    expect(diagram()).toHaveAttribute("aria-busy", "false");
  });

  it("is dimmed, and withholds its story, until the answer to the last seek arrives", async () => {
    const { emit, answer, store } = await open();
    await emit({ virtualNow: seconds(30) });
    await wait(DIM_DELAY_MS);
    await emit({ virtualNow: seconds(10) });
    await answer("middle");
    await emit({ isPlaying: true, virtualNow: seconds(11) });
    expect(diagram()).toHaveAttribute("data-outdated");
    expect(diagram()).toHaveTextContent(UPDATING_TEXT);
    expect(story().textContent).toBe(UPDATING_TEXT);
    expect(store.getState().shownStory?.headline).toBe(UPDATING_TEXT);
    await answer("early");
    expect(diagram()).not.toHaveAttribute("data-outdated");
    expect(story()).toHaveTextContent("early");
  });

  it("is never busy during playback, however slow the answers are", async () => {
    const { emit, answer } = await open();
    for (const time of [61, 70, 170]) {
      await emit({ isPlaying: true, virtualNow: seconds(time) });
      await wait(1_000);
      expect(diagram()).toHaveAttribute("aria-busy", "false");
      await answer(`at ${time}`);
    }
    expect(diagram()).toHaveTextContent("at 170");
  });

  it("is busy after a change of branch during playback", async () => {
    const { emit, store } = await open();
    await emit({ isPlaying: true, extent: { ...store.getState().extent, branch: 7 } });
    expect(diagram()).toHaveAttribute("aria-busy", "true");
  });

  it("shows a failed query undimmed, and does not repeat it at once", async () => {
    const { emit, waiting } = await open();
    await emit({ virtualNow: seconds(10) });
    await act(async () => waiting.shift()?.reject(new Error("no answer")));
    expect(diagram()).toHaveTextContent("no answer");
    expect(diagram()).toHaveAttribute("aria-busy", "false");
    expect(waiting).toEqual([]);
  });
});
