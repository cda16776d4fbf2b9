/** The chip in the bar that says whether promises were kept. It is red only after a broken promise. */
import { Check, Minus, X } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { type ChipVerdict, verdictOf } from "../../store/verdict.ts";
import { useView } from "../appContext.ts";

/**
 * The sign that repeats the colour of the chip: a tick if no guarantee broke, a cross for lost writes and broken
 * promises, and a line for other guarantees that broke without having been promised.
 */
function Sign({ state }: Pick<ChipVerdict, "state">) {
  if (state === "intact") return <Check size={16} aria-hidden="true" />;
  return state === "counted" ? <Minus size={16} aria-hidden="true" /> : <X size={16} aria-hidden="true" />;
}

const NONE: readonly string[] = [];

/** The button at the right of the bar that says whether the run has kept its promises. */
export function VerdictChip({ isShort }: { readonly isShort: boolean }) {
  const facts = useView(useShallow(({ counters, verdicts, doomedWrites }) => ({ counters, verdicts, doomedWrites })));
  const openDialog = useView((view) => view.openDialog);
  const shards = useView((view) => view.allShards?.worst ?? NONE);
  const { state, note, sentence: what, short } = verdictOf(facts);
  const where = shards.length > 2 ? `${shards.length} shards` : `shard ${shards.join(" and ")}`;
  const sentence = shards.length === 0 ? what : `${what}, in ${where}`;
  const words = [note, sentence].filter(Boolean).join(": ");
  return (
    <div role="status" aria-label={`Verdict: ${words}`}>
      <button
        type="button"
        className="bar-verdict target row box strong pad-x-3"
        data-state={state}
        aria-label={`${isShort ? `${short}: ` : ""}${words}. Show all verdicts`}
        onClick={() => openDialog({ kind: "verdicts" })}
      >
        <Sign state={state} />
        {isShort || note === "" ? (
          <span className="unbroken">{isShort ? short : sentence}</span>
        ) : (
          <span className="small unbroken">
            {note}: {sentence}
          </span>
        )}
      </button>
    </div>
  );
}
