// The shortcuts of test/support/quickerDom.ts change no answer of the document.
import { render, screen } from "@testing-library/react";
import { expect, it, onTestFinished } from "vitest";

it("follows each change of what hides an element", () => {
  const { container } = render(
    <dialog open>
      <button type="button">Heal</button>
    </dialog>,
  );
  const dialog = screen.getByRole("dialog");
  const isShown = () => screen.queryByRole("button", { name: "Heal" }) !== null;
  expect(isShown()).toBe(true);
  container.style.visibility = "hidden";
  expect(isShown()).toBe(false);
  container.style.visibility = "";
  dialog.removeAttribute("open");
  expect(isShown()).toBe(false);
  dialog.setAttribute("open", "");
  expect(isShown()).toBe(true);
  const sheet = document.head.appendChild(document.createElement("style"));
  onTestFinished(() => sheet.remove());
  sheet.textContent = "button { display: none; }";
  expect(isShown()).toBe(false);
});

it("finds an element by its attributes as they are now", () => {
  const { container, rerender } = render(<p title="r1" />);
  const found = () => ["[title=r1]", "[title=r2]"].map((one) => container.querySelectorAll(one).length);
  expect(found()).toEqual([1, 0]);
  rerender(<p title="r2" />);
  expect(found()).toEqual([0, 1]);
});
