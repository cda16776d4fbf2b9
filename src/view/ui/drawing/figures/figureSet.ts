/** Keeps a keyed set of stage elements in step with the layout. */

export const MENU_BUTTON_ATTRIBUTES = { role: "button", "aria-haspopup": "menu", "aria-expanded": "false" };

/** Creates a figure when its key first appears in the layout, and removes it when the key disappears. */
export class FigureSet<Layout, Figure extends { readonly remove: () => void }> {
  readonly #figures = new Map<string | number, Figure>();
  readonly #keyOf: (layout: Layout) => string | number;
  readonly #create: (layout: Layout) => Figure;

  constructor(keyOf: (layout: Layout) => string | number, create: (layout: Layout) => Figure) {
    this.#keyOf = keyOf;
    this.#create = create;
  }

  get(key: string | number): Figure | undefined {
    return this.#figures.get(key);
  }

  /** Calls `position` with the figure for each layout, and removes all other figures. */
  placeAll(layouts: readonly Layout[], position: (figure: Figure, layout: Layout) => void): void {
    const staleKeys = new Set(this.#figures.keys());
    for (const layout of layouts) {
      const key = this.#keyOf(layout);
      const figure = this.#figures.get(key) ?? this.#create(layout);
      this.#figures.set(key, figure);
      staleKeys.delete(key);
      position(figure, layout);
    }
    for (const key of staleKeys) {
      this.#figures.get(key)?.remove();
      this.#figures.delete(key);
    }
  }
}
