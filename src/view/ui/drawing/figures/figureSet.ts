/** Keeps a keyed set of stage elements in step with the layout. */

export const MENU_BUTTON_ATTRIBUTES = { role: "button", "aria-haspopup": "menu", "aria-expanded": "false" };

/** Creates a figure when its key first appears in the layout, and removes it when the key disappears. */
export class FigureSet<Place, Figure extends { readonly remove: () => void }> {
  readonly #figures = new Map<string | number, Figure>();
  readonly #keyOf: (place: Place) => string | number;
  readonly #make: (place: Place) => Figure;

  constructor(keyOf: (place: Place) => string | number, make: (place: Place) => Figure) {
    this.#keyOf = keyOf;
    this.#make = make;
  }

  of(key: string | number): Figure | undefined {
    return this.#figures.get(key);
  }

  /** Calls `put` with the figure for each place, and removes all other figures. */
  placeAll(places: readonly Place[], put: (figure: Figure, place: Place) => void): void {
    const left = new Set(this.#figures.keys());
    for (const place of places) {
      const key = this.#keyOf(place);
      const figure = this.#figures.get(key) ?? this.#make(place);
      this.#figures.set(key, figure);
      left.delete(key);
      put(figure, place);
    }
    for (const key of left) {
      this.#figures.get(key)?.remove();
      this.#figures.delete(key);
    }
  }
}
