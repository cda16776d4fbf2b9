// User-supplied names may contain characters that XML forbids, which would make an exported SVG unreadable.
import { expect, it } from "vitest";
import { sanitiseXmlText } from "../../../../../src/view/ui/drawing/figures/xmlText.ts";

it("replaces only illegal XML characters with spaces", () => {
  expect(sanitiseXmlText("two\u000blines\u0000 half\ud83d")).toBe("two lines  half ");
  expect(sanitiseXmlText("é 👍\n\t日本")).toBe("é 👍\n\t日本");
});
