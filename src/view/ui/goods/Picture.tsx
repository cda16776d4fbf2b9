/** Pictures of products. Screen readers skip them, because the name is beside them. */
import type { ItemPayload } from "../../../model/protocol/item.ts";
import { Swatch } from "./Swatch.tsx";
import { goodsShapeOf } from "./shapeOf.ts";
import { GOODS_SHAPES } from "./shapes.ts";
import type { ShapePiece } from "./strokes.ts";

function Drawn({ move, strokes }: ShapePiece) {
  return (
    <g transform={move}>
      {strokes.map(({ d, ink, cut }) => {
        const width = ink ?? cut;
        const colour = cut === undefined ? "currentColor" : "var(--cut)";
        if (width === undefined) return <path key={d} d={d} fill={colour} />;
        const ends = { strokeLinecap: "round", strokeLinejoin: "round" } as const;
        return <path key={d} d={d} fill="none" stroke={colour} strokeWidth={width} {...ends} />;
      })}
    </g>
  );
}

/** The drawing of a product, or the colour of a colour item; nothing if no drawing fits the product. */
export function Picture({ payload }: { readonly payload: ItemPayload }) {
  const shape = goodsShapeOf(payload);
  if (shape === undefined) return <Swatch payload={payload} />;
  const pieces: readonly ShapePiece[] = GOODS_SHAPES[shape];
  return (
    <svg className="goods block" viewBox="0 0 64 64" aria-hidden="true">
      {pieces.map((piece) => (
        <Drawn key={`${piece.move} ${piece.strokes[0]?.d}`} {...piece} />
      ))}
    </svg>
  );
}
