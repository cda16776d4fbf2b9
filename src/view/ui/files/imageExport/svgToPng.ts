/** Sharp enough for a slide. */
export const PIXEL_RATIO = 2;

const FAILURE = "The browser could not create the image.";

/** Rasterizes SVG markup. The width and height are in CSS pixels. */
export async function rasterizeSvg(svg: string, width: number, height: number): Promise<HTMLCanvasElement> {
  const image = new Image(width, height);
  // From a blob URL, markup with HTML in it would make the canvas unreadable.
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = Math.round(width * PIXEL_RATIO);
  canvas.height = Math.round(height * PIXEL_RATIO);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error(FAILURE);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

export async function svgToPng(svg: string, width: number, height: number): Promise<Blob> {
  const canvas = await rasterizeSvg(svg, width, height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error(FAILURE)) : resolve(blob)));
  });
}
