import { render } from "@testing-library/react";
import { expect, it } from "vitest";
import { UnbrokenText } from "../../../../../src/view/ui/teaching/lessons/UnbrokenText.tsx";

it("keeps equations and durations on one line without changing the text", () => {
  const text = "With R = 2 of 5 servers, W + R > N fails, and a search takes 1.5 s or 150 ms.";
  const { container } = render(<UnbrokenText text={text} />);
  expect(container.textContent).toBe(text);
  const kept = [...container.querySelectorAll(".nowrap")].map(({ textContent }) => textContent);
  expect(kept).toEqual(["R = 2", "W + R > N", "1.5 s", "150 ms"]);
});
