import { expect, it } from "vitest";
import { describeUnreadableTexts } from "../../src/data/texts/unreadableTexts.ts";

it.each(["ห้องสมุดเปิดกี่โมง", "如何在 Windows 上安装软件", "Когда вы открываетесь?", "도서관은 언제 엽니까"])(
  "says that the model cannot read %j",
  (text) => expect(describeUnreadableTexts([text, "2024"])).toMatch(/cannot read.* \d+% of the letters/),
);

it.each([[[]], [["5 µm"]], [["Is the café open? 😀", "Ｗｉ-Ｆｉ"]], [["Our dumplings (饺子) cost 5 µg of gold"]]])(
  "has no objection to %j",
  (texts) => expect(describeUnreadableTexts(texts)).toBeUndefined(),
);

it("looks at the whole of a long file", () => {
  const texts = Array.from({ length: 5_000 }, (_, row) => (row < 2_500 ? "abcd" : "图书开门"));
  expect(describeUnreadableTexts(texts)).toContain("50%");
});
