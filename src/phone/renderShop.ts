/** Renders the shop screen into `phone.html`. */
import type { CustomerState } from "./customerState.ts";
import { createHtmlElement, createSvgElement, renderIfChanged, requireElement } from "./dom.ts";
import type { ShopRow, ShopScreen } from "./run/shopScreen.ts";

interface ShopOptions {
  readonly order: CustomerState["order"];
  /** True while the server is unreachable. */
  readonly isLost: boolean;
  readonly onSearch: (search: string) => void;
  readonly onOrder: (product: number) => void;
}

function createProductImage(imageName: string | undefined): Element {
  const use = imageName === undefined ? [] : [createSvgElement("use", { href: `#goods-${imageName}` })];
  return createSvgElement("svg", { class: "goods", viewBox: "0 0 64 64", "aria-hidden": "true" }, ...use);
}

function createHeader({ clientName, order }: ShopScreen, orderState: ShopOptions["order"]): readonly Node[] {
  if (order === undefined) {
    const subtitle = orderState === "missed" ? "Ordering closed before your order arrived." : "Your order is queued.";
    return [
      createHtmlElement("h1", "", clientName),
      ...(orderState === undefined ? [] : [createHtmlElement("p", "quiet", subtitle)]),
    ];
  }
  const textBlock = createHtmlElement(
    "div",
    "say",
    createHtmlElement(order.isLost ? "del" : "b", "name", order.name),
    createHtmlElement("span", "note", order.note),
  );
  const card = createHtmlElement(
    "div",
    order.isLost ? "order lost" : order.isAtRisk ? "order at-risk" : "order",
    createProductImage(order.image),
    textBlock,
  );
  return [createHtmlElement("h1", "", order.title), createHtmlElement("p", "quiet", order.subtitle), card];
}

function createProductRow(
  { name, image, price, note, staleness, productIndex }: ShopRow,
  onOrder: ShopOptions["onOrder"] | undefined,
): Node {
  const worth = price === "" ? [] : [createHtmlElement("b", "price", price), " "];
  const textBlock = createHtmlElement(
    "div",
    "say",
    createHtmlElement("b", "name", name),
    ...worth,
    createHtmlElement("span", "note", note),
  );
  const row = createHtmlElement("li", staleness ?? "", createProductImage(image), textBlock);
  if (productIndex === undefined || onOrder === undefined) return row;
  const button = createHtmlElement("button", "", "Order");
  button.setAttribute("aria-label", `Order ${name}`);
  button.addEventListener("click", () => onOrder(productIndex));
  row.append(button);
  return row;
}

export function renderShop(screen: ShopScreen, { order, isLost, onSearch, onOrder }: ShopOptions): void {
  const { clientName, searches, search, rows, emptyMessage, server } = screen;
  renderIfChanged(requireElement("shop-words"), [clientName, screen.order, order], () => createHeader(screen, order));
  const field = requireElement("search");
  // Rebuild the options only when the search changes, so that an open dropdown is not disturbed.
  renderIfChanged(field, search, () => searches.map((query) => new Option(query, query, false, query === search)));
  if (field instanceof HTMLSelectElement) field.onchange = () => onSearch(field.value);
  const canOrder = typeof order !== "object";
  renderIfChanged(requireElement("products"), [rows, emptyMessage, canOrder], () =>
    emptyMessage === ""
      ? rows.map((row) => createProductRow(row, canOrder ? onOrder : undefined))
      : [createHtmlElement("li", "quiet", emptyMessage)],
  );
  const footerText = isLost ? "The connection was lost, so the shop is not updating. Reconnecting…" : screen.footer;
  const sign = server === "" ? [] : [createHtmlElement("b", "replica", server)];
  sign[0]?.setAttribute("aria-hidden", "true");
  renderIfChanged(requireElement("shop-foot"), [server, footerText], () => [
    ...sign,
    createHtmlElement("span", "say", footerText),
  ]);
}
