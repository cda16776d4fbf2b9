// The shortcuts of test/support/quickerDom.ts change no answer of the document, and the window keeps no page that has gone.
import { render, screen } from "@testing-library/react";
import { expect, it, onTestFinished, vi } from "vitest";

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

it("stops telling of a media query when the listener's signal ends", () => {
  const [list, changed, listening] = [matchMedia("(min-width: 1px)"), vi.fn(), new AbortController()];
  list.addEventListener("change", changed, { signal: listening.signal });
  list.dispatchEvent(new Event("change"));
  listening.abort();
  list.dispatchEvent(new Event("change"));
  window.dispatchEvent(new Event("resize"));
  expect(changed).toHaveBeenCalledOnce();
});
