/**
 * The seed and the hash of a run, as text that students can compare and copy. Runs with the same hash are identical.
 */

import { copyToClipboard } from "../../shared/controls/clipboard.ts";
import { Tooltip } from "../../shared/controls/Tooltip.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** The first eight digits of a run hash, in two groups of four. */
function shortHash(hash: string): string {
  return `${hash.slice(0, 4)} ${hash.slice(4, 8)}`.trim();
}

/** Copies the run hash. If the browser does not allow copying, a notice shows the hash. */
async function copyHash({ store }: AppServices, hash: string): Promise<void> {
  try {
    await copyToClipboard(hash);
    store.getState().notify("Run hash copied.");
  } catch {
    store.getState().notify(`Your browser blocked copying. Run hash: ${hash}`);
  }
}

/** The run hash on a button that copies all of it, and below it the seed. */
export function RunHashLabel() {
  const services = useServices();
  const hash = useViewState((state) => state.runHash);
  const seed = useViewState((state) => state.config?.seed);
  if (seed === undefined) return null;
  return (
    <div className="small muted push-right flex-none nowrap text-right">
      <Tooltip
        text={`This hash covers every event so far: ${hash}. The same seed and commands always give the same hash. Click to copy it.`}
      >
        <button
          type="button"
          className="time-hash rounded"
          aria-label={`Copy run hash ${hash}, shown as run ${shortHash(hash)}`}
          onClick={() => void copyHash(services, hash)}
        >
          <span className="text-main mono">{shortHash(hash)}</span>
        </button>
      </Tooltip>
      <div>
        seed <span className="text-main mono">{seed}</span>
      </div>
    </div>
  );
}
