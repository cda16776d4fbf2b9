// Checks that the page stays up to date when a browser's translator replaces its text nodes between renders.
import { act, cleanup, render } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { nextFraction, rngStream } from "../../../../../src/base/rng.ts";
import { writeText } from "../../../../../src/view/ui/drawing/figures/domUpdates.ts";
import { createTextLine } from "../../../../../src/view/ui/drawing/figures/textLine.ts";
import { installTranslationGuard } from "../../../../../src/view/ui/shared/browser/translationGuard.ts";
import { translateTexts } from "../../../../support/translator.ts";

let stop = () => {};

afterEach(() => {
  stop();
  cleanup();
  document.body.replaceChildren();
});

/** Mutation observers run in a microtask. */
const observed = () => act(async () => {});

async function translate(root: Node): Promise<void> {
  translateTexts(root);
  await observed();
}

function meaning({ textContent }: Element): string {
  return textContent.replace(/[«»]/g, "");
}

/** Renders 0 as nothing, 1 to 3 as text, and higher numbers as an element. */
function Sentence({ parts }: { readonly parts: readonly number[] }) {
  const partOf = (part: number, at: number) =>
    part === 0 ? null : part < 4 ? `text ${part} ` : <b key={at}>bold {part} </b>;
  return <p>{parts.map(partOf)}</p>;
}

it("shows every update, whatever was translated in between", async () => {
  stop = installTranslationGuard(document.body);
  const random = rngStream(35, 1);
  const below = (end: number) => Math.floor(nextFraction(random) * end);
  const [translated, plain] = [render(<Sentence parts={[]} />), render(<Sentence parts={[]} />)];
  const parts = [1, 2, 4, 0, 3];
  for (let round = 0; round < 300; round += 1) {
    for (let left = 1 + below(2); left > 0; left -= 1) parts[below(parts.length)] = below(6);
    for (const page of [translated, plain]) page.rerender(<Sentence parts={[...parts]} />);
    await observed();
    expect(meaning(translated.container), `round ${round}`).toBe(plain.container.textContent);
    if (below(4) > 0) await translate(translated.container);
  }
});

it("shows stale text without the workaround", async () => {
  const { container, rerender } = render(<Sentence parts={[1, 4]} />);
  await translate(container);
  rerender(<Sentence parts={[2, 4]} />);
  await observed();
  expect(meaning(container)).toBe("text 1 bold 4 ");
});

it("updates stage labels, but keeps their translation while the text is unchanged", async () => {
  stop = installTranslationGuard(document.body);
  const line = createTextLine(document.body, "");
  const label = document.body.appendChild(document.createElement("span"));
  const draw = async (text: string) => {
    line.setText([{ text }]);
    writeText(label, text);
    await observed();
    return [line.element.textContent, label.textContent];
  };
  await draw("leader");
  await translate(document.body);
  expect(await draw("leader")).toEqual(["«leader»", "«leader»"]);
  expect(await draw("r1 is down")).toEqual(["r1 is down", "r1 is down"]);
});
