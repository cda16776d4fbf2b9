import { useState } from "react";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

export const MAX_SEARCH_K = 50;

function parseResultCount(text: string): number | undefined {
  const value = Number(text);
  return Number.isInteger(value) && value >= 1 && value <= MAX_SEARCH_K ? value : undefined;
}

function NeighbourCount() {
  const { store } = useServices();
  const k = useViewState((state) => state.searchK ?? state.config?.workload.k ?? 5);
  const [draft, setTyped] = useState<string>();
  const isWrong = draft !== undefined && parseResultCount(draft) === undefined;
  const type = (text: string) => {
    setTyped(text);
    const value = parseResultCount(text);
    if (value !== undefined) store.getState().chooseResultCount(value);
  };
  return (
    <label className="field-with-unit row tap-target">
      top
      <input
        className="field-input"
        type="number"
        min={1}
        max={MAX_SEARCH_K}
        aria-label="Number of results, 1 to 50"
        aria-invalid={isWrong}
        value={draft ?? String(k)}
        onChange={({ target }) => type(target.value)}
        onBlur={() => setTyped(undefined)}
      />
      {isWrong ? <span role="status">1 to {MAX_SEARCH_K}</span> : null}
    </label>
  );
}

export function SearchControls() {
  const { store } = useServices();
  const showsOnlyDifferences = useViewState((state) => state.showsOnlyDifferences);
  return (
    <div className="gap-3 pad-y-1 row wrap muted small-font">
      <NeighbourCount />
      <label className="row tap-target">
        <input
          type="checkbox"
          checked={showsOnlyDifferences}
          onChange={({ target }) => store.getState().showOnlyDifferences(target.checked)}
        />
        differences only
      </label>
    </div>
  );
}
