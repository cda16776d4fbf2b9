import drawings from "./goods.svg?raw";

/**
 * Adds the SVG sprites to the document once. They are bundled, because `<use>` cannot load another file in the
 * single-file build.
 */
export function injectSpriteSheet(): void {
  if (document.getElementById("goods") === null) document.body.insertAdjacentHTML("beforeend", drawings);
}
