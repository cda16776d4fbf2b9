/**
 * Detects anti-fingerprinting noise, which would ruin an exported image, by painting known colours and reading them
 * back.
 */

/** Side of the sample in pixels. Each pixel has its own colour, because some browsers add no noise to plain areas. */
const SIDE = 16;

const NOISE_MESSAGE =
  "This browser scrambles canvas images to prevent fingerprinting. Allow this page to read canvas data, or take a screenshot.";

/** The colour of the pixel number `place` in the sample. */
function colourAt(place: number): readonly [number, number, number, number] {
  return [(place * 7) % 256, (place * 13 + 40) % 256, (place * 29 + 90) % 256, 255];
}

/** True when the pixels that were read from the sample differ from those that were painted. */
export function hasCanvasNoise(pixels: ArrayLike<number>): boolean {
  return Array.from({ length: SIDE * SIDE }, (_, place) => place).some((place) =>
    colourAt(place).some((value, channel) => pixels[place * 4 + channel] !== value),
  );
}

/** Throws a user-facing error if the browser does not return a canvas's true pixels. */
export function assertCanvasReadable(): void {
  const canvas = document.createElement("canvas");
  Object.assign(canvas, { width: SIDE, height: SIDE });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (context === null) throw new Error("The browser could not create a canvas for the image.");
  for (let place = 0; place < SIDE * SIDE; place += 1) {
    const [red, green, blue] = colourAt(place);
    context.fillStyle = `rgb(${red}, ${green}, ${blue})`;
    context.fillRect(place % SIDE, Math.floor(place / SIDE), 1, 1);
  }
  if (hasCanvasNoise(context.getImageData(0, 0, SIDE, SIDE).data)) throw new Error(NOISE_MESSAGE);
}
