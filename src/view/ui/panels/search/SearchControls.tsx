import { Maximize2 } from "lucide-react";
import { useState } from "react";
import { useServices, useView } from "../../appContext.ts";
import { IconButton } from "../../controls/IconButton.tsx";

/** Largest number of neighbours that a person can ask for. */
export const MOST_ASKED = 50;

function resultCountIn(text: string): number | undefined {
  const value = Number(text);
  return Number.isInteger(value) && value >= 1 && value <= MOST_ASKED ? value : undefined;
}

function NeighbourCount() {
  const { store } = useServices();
  const k = useView((state) => state.searchK ?? state.config?.workload.k ?? 5);
  const [typed, setTyped] = useState<string>();
  const isWrong = typed !== undefined && resultCountIn(typed) === undefined;
  const type = (text: string) => {
    setTyped(text);
    const value = resultCountIn(text);
    if (value !== undefined) store.setState({ searchK: value });
  };
  return (
    <label className="field-with-unit row target">
      top
      <input
        className="field-input"
        type="number"
        min={1}
        max={MOST_ASKED}
        aria-label="Neighbours to ask for, 1 to 50"
        aria-invalid={isWrong}
        value={typed ?? String(k)}
        onChange={({ target }) => type(target.value)}
        onBlur={() => setTyped(undefined)}
      />
      {isWrong ? <span role="status">1 to {MOST_ASKED}</span> : null}
    </label>
  );
}

interface SearchControlsProps {
  /** True in the dialog with the enlarged table, which needs no button to open it. */
  readonly wide?: boolean;
}

/** The settings of the table of answers: the number of neighbours, and whether rows without differences are hidden. */
export function SearchControls({ wide = false }: SearchControlsProps) {
  const { store } = useServices();
  const onlyDifferences = useView((state) => state.onlyDifferences);
  const openDialog = useView((state) => state.openDialog);
  return (
    <div className="gap-3 pad-y-1 row wrap quiet fine">
      <NeighbourCount />
      <label className="row target">
        <input
          type="checkbox"
          checked={onlyDifferences}
          onChange={({ target }) => store.setState({ onlyDifferences: target.checked })}
        />
        differences only
      </label>
      {wide ? null : (
        <IconButton
          className="last"
          name="Answers as wide as the page"
          Icon={Maximize2}
          size={16}
          aria-haspopup="dialog"
          title="Wide view"
          onClick={() => openDialog({ kind: "answers" })}
        />
      )}
    </div>
  );
}
