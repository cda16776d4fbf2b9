/**
 * Browsers report no box for a pseudo-element, and only the bounds of a rotated or scaled element. These functions change
 * the page so that both can be measured, and restore it before anything is painted.
 */
import "./measuring.css";
import { toPixels } from "./cssValues.ts";

/** What decides a box's place and look. Copying all of the several hundred properties would be slow. */
const COPIED_PROPERTY = new RegExp(
  `^(${[
    "display|position|top|right|bottom|left|(min-|max-)?(width|height)|box-(sizing|shadow)|float|order|z-index",
    "(margin|padding|border)-(top|right|bottom|left).*|flex-.*|grid-(row|column)-.*|(align|justify)-.*|vertical-align",
    "background-.*|outline-.*|color|opacity|visibility|clip-path|overflow-[xy]|transform(-origin)?|translate|rotate|scale",
    "font-(family|size|style|weight)|line-height|text-(align|decoration-line|wrap-mode)|white-space.*",
  ].join("|")})$`,
);

/** The strings of a `content` value, without the alternative text after its slash. */
function readContent(content: string, owner: Element): string {
  const parts = [...content.matchAll(/"((?:[^"\\]|\\.)*)"|attr\(([\w-]+)\)|\/.*/g)];
  return parts
    .map(([, text = "", name]) => (name === undefined ? text.replace(/\\(["\\])/g, "$1") : owner.getAttribute(name)))
    .join("");
}

export type Pseudo = "before" | "after";

interface StandIn {
  readonly owner: Element;
  readonly pseudo: Pseudo;
  readonly element: HTMLElement;
}

function createStandIn(owner: Element, pseudo: Pseudo): readonly StandIn[] {
  const style = getComputedStyle(owner, `::${pseudo}`);
  if (style.content === "none" || style.content === "normal" || style.display === "none") return [];
  const element = document.createElement("stand-in");
  for (const name of style)
    if (COPIED_PROPERTY.test(name)) element.style.setProperty(name, style.getPropertyValue(name));
  element.textContent = readContent(style.content, owner);
  return [{ owner, pseudo, element }];
}

/** Measures an ordinary element in place of each pseudo-element in `root`. All are replaced at once, to lay out only once. */
export function measurePseudoElements(root: Element, measure: (standIn: StandIn) => void): void {
  const standIns = [root, ...root.querySelectorAll("*")]
    .filter((owner) => owner instanceof HTMLElement)
    .flatMap((owner) => [...createStandIn(owner, "before"), ...createStandIn(owner, "after")]);
  try {
    for (const { owner, pseudo, element } of standIns) {
      owner.setAttribute("data-measuring", "");
      owner.insertAdjacentElement(pseudo === "before" ? "afterbegin" : "beforeend", element);
    }
    for (const standIn of standIns) measure(standIn);
  } finally {
    for (const { owner, element } of standIns) {
      element.remove();
      owner.removeAttribute("data-measuring");
    }
  }
}

/**
 * Measures the element as if it were neither rotated nor scaled. `measure` gets the transform that this left out, in the
 * coordinates of the viewport.
 */
export function measureUpright<Result>(
  element: Element,
  style: CSSStyleDeclaration,
  measure: (transform: DOMMatrix | undefined) => Result,
): Result {
  const [scaleX = 1, scaleY = scaleX] = style.scale === "none" ? [] : style.scale.split(" ").map(Number);
  const ownTransform = new DOMMatrix()
    .rotate(Number.parseFloat(style.rotate) || 0)
    .scale(scaleX, scaleY)
    .multiply(new DOMMatrix(style.transform));
  if (ownTransform.a === 1 && ownTransform.b === 0 && ownTransform.c === 0 && ownTransform.d === 1)
    return measure(undefined);
  // Unlike an inline style, an animation starts no transition. With "none", positioned children would move.
  const upright = element.animate({ transform: "scale(1)", rotate: "0deg", scale: "1" }, { fill: "forwards" });
  try {
    const box = element.getBoundingClientRect();
    const [left, top] = style.transformOrigin.split(" ");
    const [x, y] = [box.x + toPixels(left), box.y + toPixels(top)];
    return measure(new DOMMatrix().translate(x, y).multiply(ownTransform).translate(-x, -y));
  } finally {
    upright.cancel();
  }
}
