// Measures how long each restarted server was really down. A real server needs time to stop and to start.
import type { Restart } from "./layout.ts";
import { WaitError, waitFor } from "./waiting.ts";

const POLL_INTERVAL_MS = 100;
const MAX_WATCHED_SECONDS = 120;

function secondsSince(time: number): number {
  return Math.round((performance.now() - time) / 10) / 100;
}

export class DowntimeMeter {
  /** In the sequence in which the servers answered. A server that never did is absent. */
  readonly restarts: Restart[] = [];
  readonly #stoppedAt = new Map<string, number>();

  noteStop(host: string): void {
    this.#stoppedAt.set(host, performance.now());
  }

  /** Call this when the process is launched. `ask` rejects until the server answers. */
  async watchStart(host: string, ask: () => Promise<string>): Promise<void> {
    const launchedAt = performance.now();
    const stoppedAt = this.#stoppedAt.get(host) ?? launchedAt;
    try {
      await waitFor(`${host} to answer`, MAX_WATCHED_SECONDS, ask, POLL_INTERVAL_MS);
      this.restarts.push({ host, downSeconds: secondsSince(stoppedAt), startSeconds: secondsSince(launchedAt) });
    } catch (error) {
      if (!(error instanceof WaitError)) throw error;
    }
  }
}
