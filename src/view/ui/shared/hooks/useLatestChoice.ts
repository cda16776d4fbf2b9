import { useContext, useState } from "react";
import { AppContext } from "./appContext.ts";

/**
 * Returns the value that a control shows, and the function that chooses another. If `onChoose` appends an intention,
 * the choice is shown until that intention has been applied, refused or cancelled.
 *
 * While the queue is busy, `onChoose` also gets the value that is already shown, because an Undo may be waiting. So it
 * has to append its intention synchronously, and that intention has to ignore a value that changes nothing.
 */
export function useLatestChoice<Value, Args extends readonly unknown[] = []>(
  value: Value,
  onChoose: (value: Value, ...args: Args) => unknown,
): readonly [Value, (value: Value, ...args: Args) => void] {
  const intentions = useContext(AppContext)?.intentions;
  const [pending, setPending] = useState<{ readonly value: Value }>();
  const shown = pending === undefined ? value : pending.value;
  const choose = (next: Value, ...args: Args): void => {
    if (next === shown && !intentions?.isBusy) return;
    if (intentions === undefined) return void onChoose(next, ...args);
    const ended = intentions.track(() => onChoose(next, ...args));
    const choice = ended && { value: next };
    setPending(choice);
    void ended?.then(() => setPending((latest) => (latest === choice ? undefined : latest)));
  };
  return [shown, choose];
}
