/**
 * Detects anti-fingerprinting noise, which would ruin an exported image, by painting known colours and reading them
 * back.
 */

/** Side of the sample in pixels. Each pixel has its own colour, because some browsers add no noise to plain areas. */
const CANVAS_SIDE_PX = 16;

const NOISE_MESSAGE =
  "This browser scrambles canvas images to prevent fingerprinting. Allow this page to read canvas data, or take a screenshot.";

function colourAt(pixel: number): readonly [number, number, number, number] {
  return [(pixel * 7) % 256, (pixel * 13 + 40) % 256, (pixel * 29 + 90) % 256, 255];
}

/** True when the pixels that were read from the sample differ from those that were painted. */
export function hasCanvasNoise(pixels: ArrayLike<number>): boolean {
  return Array.from({ length: CANVAS_SIDE_PX * CANVAS_SIDE_PX }, (_, pixel) => pixel).some((pixel) =>
    colourAt(pixel).some((value, channel) => pixels[pixel * 4 + channel] !== value),
  );
}

/** Throws a user-facing error if the browser does not return a canvas's true pixels. */
export function assertCanvasReadable(): void {
  const canvas = document.createElement("canvas");
  Object.assign(canvas, { width: CANVAS_SIDE_PX, height: CANVAS_SIDE_PX });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (context === null) throw new Error("The browser could not create a canvas for the image.");
  for (let pixel = 0; pixel < CANVAS_SIDE_PX * CANVAS_SIDE_PX; pixel += 1) {
    const [red, green, blue] = colourAt(pixel);
    context.fillStyle = `rgb(${red}, ${green}, ${blue})`;
    context.fillRect(pixel % CANVAS_SIDE_PX, Math.floor(pixel / CANVAS_SIDE_PX), 1, 1);
  }
  if (hasCanvasNoise(context.getImageData(0, 0, CANVAS_SIDE_PX, CANVAS_SIDE_PX).data)) throw new Error(NOISE_MESSAGE);
}
