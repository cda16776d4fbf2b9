/** Keeps the stage's figures in step with their data, through a keyed d3 join. */

import { local, select } from "d3";

interface Figure {
  readonly element: Element;
  /** Removes the parts that are outside `element`. */
  readonly removeParts?: () => void;
}

export interface KeyedJoin<Datum, Drawn> {
  /** Creates a figure for each new key, and removes the figures whose key has gone. */
  readonly update: (data: readonly Datum[]) => KeyedJoin<Datum, Drawn>;
  readonly each: (visit: (figure: Drawn, datum: Datum) => void) => void;
}

export function createKeyedJoin<Datum, Drawn extends Figure>(
  parent: Element,
  keyOf: (datum: Datum) => string | number,
  create: (datum: Datum) => Drawn,
): KeyedJoin<Datum, Drawn> {
  const figures = local<Drawn>();
  // The selection is kept, since selecting again would also find the figures that are fading out.
  let selection = select(parent).selectAll<Element, Datum>(() => []);
  const createElement = (datum: Datum): Element => {
    const figure = create(datum);
    figures.set(figure.element, figure);
    return figure.element;
  };
  const join: KeyedJoin<Datum, Drawn> = {
    update: (data) => {
      selection = selection.data(data, keyOf).join(
        (enter) => enter.append(createElement),
        (update) => update,
        (exit) => {
          for (const element of exit) figures.get(element)?.removeParts?.();
          exit.remove();
        },
      );
      return join;
    },
    each: (visit) =>
      selection.each(function (datum) {
        const figure = figures.get(this);
        if (figure !== undefined) visit(figure, datum);
      }),
  };
  return join;
}
