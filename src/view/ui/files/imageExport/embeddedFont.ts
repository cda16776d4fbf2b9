/** Embeds the app's font in exported images. This module is loaded on the first export. */
import inter from "@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline";

export const FONT_FACE_RULE = `@font-face{font-family:"Inter Variable";font-weight:100 900;src:url("${inter}") format("woff2")}`;
