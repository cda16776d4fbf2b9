/** Draws the shop into the elements of `phone.html`. */
import type { Customer } from "./customer.ts";
import { fillAnew, htmlNode, pagePart, svgNode } from "./elements.ts";
import type { ShopRow, ShopScreen } from "./run/shopScreen.ts";

interface Shopping {
  readonly order: Customer["order"];
  /** True while the room is out of reach. */
  readonly isLost: boolean;
  readonly onSearch: (search: string) => void;
  readonly onOrder: (product: number) => void;
}

function drawingOf(picture: string | undefined): Element {
  const use = picture === undefined ? [] : [svgNode("use", { href: `#goods-${picture}` })];
  return svgNode("svg", { class: "goods", viewBox: "0 0 64 64", "aria-hidden": "true" }, ...use);
}

function headOf({ name, order }: ShopScreen, wanted: Shopping["order"]): readonly Node[] {
  if (order === undefined) {
    const more = wanted === "missed" ? "Your order did not get into the run." : "Your order waits for its turn.";
    return [htmlNode("h1", "", name), ...(wanted === undefined ? [] : [htmlNode("p", "quiet", more)])];
  }
  const words = htmlNode(
    "div",
    "say",
    htmlNode(order.isLost ? "del" : "b", "name", order.name),
    htmlNode("span", "note", order.note),
  );
  const card = htmlNode("div", order.isLost ? "order lost" : "order", drawingOf(order.picture), words);
  return [htmlNode("h1", "", order.title), htmlNode("p", "quiet", order.more), card];
}

function rowNode(
  { name, picture, price, note, mark, product }: ShopRow,
  onOrder: Shopping["onOrder"] | undefined,
): Node {
  const worth = price === "" ? [] : [htmlNode("b", "price", price), " "];
  const words = htmlNode("div", "say", htmlNode("b", "name", name), ...worth, htmlNode("span", "note", note));
  const row = htmlNode("li", mark ?? "", drawingOf(picture), words);
  if (product === undefined || onOrder === undefined) return row;
  const button = htmlNode("button", "", "Order");
  button.setAttribute("aria-label", `Order ${name}`);
  button.addEventListener("click", () => onOrder(product));
  row.append(button);
  return row;
}

export function drawShop(screen: ShopScreen, { order, isLost, onSearch, onOrder }: Shopping): void {
  const { name, searches, search, rows, nothing, server } = screen;
  fillAnew(pagePart("shop-words"), [name, screen.order, order], () => headOf(screen, order));
  const field = pagePart("search");
  // A list that is open must not be replaced, so it is made anew only for another search.
  fillAnew(field, search, () => searches.map((one) => new Option(one, one, false, one === search)));
  if (field instanceof HTMLSelectElement) field.onchange = () => onSearch(field.value);
  const canOrder = typeof order !== "object";
  fillAnew(pagePart("products"), [rows, nothing, canOrder], () =>
    nothing === ""
      ? rows.map((row) => rowNode(row, canOrder ? onOrder : undefined))
      : [htmlNode("li", "quiet", nothing)],
  );
  const foot = isLost ? "The room is out of reach, so the shop stands still. This page keeps trying." : screen.foot;
  const sign = server === "" ? [] : [htmlNode("b", "server", server)];
  sign[0]?.setAttribute("aria-hidden", "true");
  fillAnew(pagePart("shop-foot"), [server, foot], () => [...sign, htmlNode("span", "say", foot)]);
}
