/**
 * Three guarantees for clients, separately for each item: a client's reads show its own writes, never an older version
 * than before, and every write that was acknowledged before the read began. An operation is compared with those that
 * had ended when it started.
 */

import { type ClientId, nameOf } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { VerdictName } from "../protocol/guarantees/verdict.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import { quoteIfAmbiguous } from "../protocol/shards/shards.ts";

/** A read that broke one of these guarantees. */
export interface SessionViolation {
  readonly name: Extract<VerdictName, "ReadYourWrites" | "MonotonicReads" | "FreshReads">;
  /** When the read began. The violation counts if the guarantee applied at that time. */
  readonly askedAt: Micros;
  /**
   * The oldest version that the read could validly return. The violation counts only if that version was guaranteed to
   * be durable.
   */
  readonly missed: Version;
  readonly message: string;
}

interface OpenRead {
  readonly at: Micros;
  readonly id: string;
  /** The item's newest versions when the read began: acknowledged to any client, written and read by this client. */
  readonly acknowledged: Version | undefined;
  readonly own: Version | undefined;
  readonly seen: Version | undefined;
}

function newer(a: Version | undefined, b: Version): Version {
  return a === undefined || compareVersions(b, a) > 0 ? b : a;
}

/** A text that identifies a client and an item together. */
export function sessionKey(client: ClientId, id: string): string {
  return `${client} ${id}`;
}

export class SessionChecker {
  private readonly newest = new Map<string, Version>();
  private readonly own = new Map<string, Version>();
  private readonly seen = new Map<string, Version>();
  /** Bounded by the clients' `maxInFlight`. */
  private readonly open = new Map<RequestId, OpenRead>();

  acknowledged(client: ClientId, id: string, version: Version): void {
    this.newest.set(id, newer(this.newest.get(id), version));
    const own = sessionKey(client, id);
    this.own.set(own, newer(this.own.get(own), version));
  }

  /** Records that a client has started to read the item `id`. */
  asked(at: Micros, client: ClientId, requestId: RequestId, id: string): void {
    const own = sessionKey(client, id);
    this.open.set(requestId, {
      at,
      id,
      acknowledged: this.newest.get(id),
      own: this.own.get(own),
      seen: this.seen.get(own),
    });
  }

  findOpenRead(requestId: RequestId): OpenRead | undefined {
    return this.open.get(requestId);
  }

  /** Forgets a read that its client gave up. */
  ended(requestId: RequestId): void {
    this.open.delete(requestId);
  }

  /** Checks an answer with the item's `version`, or with no item. The replica had applied its log up to `applied`. */
  answered(
    client: ClientId,
    requestId: RequestId,
    version: Version | undefined,
    applied: Version,
  ): readonly SessionViolation[] {
    const asked = this.open.get(requestId);
    this.open.delete(requestId);
    if (asked === undefined) return [];
    // An item is missing if it was deleted or its write has not arrived yet. Only the applied state tells which.
    const shown = version ?? applied;
    const { at: askedAt, id } = asked;
    const breaks: SessionViolation[] = [];
    const judge = (name: SessionViolation["name"], needed: Version | undefined, what: string) => {
      if (needed === undefined || compareVersions(shown, needed) >= 0) return;
      breaks.push({
        name,
        askedAt,
        missed: needed,
        message: `${nameOf(client)} read ${quoteIfAmbiguous(id)} as of entry ${shown.logIndex}, ${what} ${needed.logIndex}.`,
      });
    };
    judge("FreshReads", asked.acknowledged, "although the cluster had acknowledged entry");
    judge("ReadYourWrites", asked.own, "although it had written the item in entry");
    judge("MonotonicReads", asked.seen, "although it had already read the item as of entry");
    const own = sessionKey(client, id);
    this.seen.set(own, newer(this.seen.get(own), shown));
    return breaks;
  }
}
