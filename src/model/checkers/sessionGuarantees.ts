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

export interface SessionViolation {
  readonly name: Extract<VerdictName, "ReadYourWrites" | "MonotonicReads" | "FreshReads">;
  /** When the read began. The violation counts if the guarantee applied at that time. */
  readonly startedAt: Micros;
  /**
   * The oldest version that the read could validly return. The violation counts only if that version was guaranteed to
   * be durable.
   */
  readonly missedVersion: Version;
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

function newerVersion(a: Version | undefined, b: Version): Version {
  return a === undefined || compareVersions(b, a) > 0 ? b : a;
}

export function sessionKey(client: ClientId, itemId: string): string {
  return `${client} ${itemId}`;
}

export class SessionChecker {
  private readonly newestByItem = new Map<string, Version>();
  private readonly writtenVersions = new Map<string, Version>();
  private readonly readVersions = new Map<string, Version>();
  /** Bounded by the clients' `maxInFlight`. */
  private readonly openReads = new Map<RequestId, OpenRead>();

  recordWrite(client: ClientId, itemId: string, version: Version): void {
    this.newestByItem.set(itemId, newerVersion(this.newestByItem.get(itemId), version));
    const key = sessionKey(client, itemId);
    this.writtenVersions.set(key, newerVersion(this.writtenVersions.get(key), version));
  }

  /** Records that a client has started to read the item `itemId`. */
  beginRead(at: Micros, client: ClientId, requestId: RequestId, itemId: string): void {
    const key = sessionKey(client, itemId);
    this.openReads.set(requestId, {
      at,
      id: itemId,
      acknowledged: this.newestByItem.get(itemId),
      own: this.writtenVersions.get(key),
      seen: this.readVersions.get(key),
    });
  }

  findOpenRead(requestId: RequestId): OpenRead | undefined {
    return this.openReads.get(requestId);
  }

  abandonRequest(requestId: RequestId): void {
    this.openReads.delete(requestId);
  }

  /** Checks an answer with the item's `version`, or with no item. The replica had applied its log up to `applied`. */
  checkAnswer(
    client: ClientId,
    requestId: RequestId,
    version: Version | undefined,
    applied: Version,
  ): readonly SessionViolation[] {
    const openRead = this.openReads.get(requestId);
    this.openReads.delete(requestId);
    if (openRead === undefined) return [];
    // An item is missing if it was deleted or its write has not arrived yet. Only the applied state tells which.
    const returnedVersion = version ?? applied;
    const { at: startedAt, id } = openRead;
    const violations: SessionViolation[] = [];
    const checkGuarantee = (
      name: SessionViolation["name"],
      requiredVersion: Version | undefined,
      description: string,
    ) => {
      if (requiredVersion === undefined || compareVersions(returnedVersion, requiredVersion) >= 0) return;
      violations.push({
        name,
        startedAt,
        missedVersion: requiredVersion,
        message: `${nameOf(client)} read ${quoteIfAmbiguous(id)} as of entry ${returnedVersion.logIndex}, ${description} ${requiredVersion.logIndex}.`,
      });
    };
    checkGuarantee("FreshReads", openRead.acknowledged, "although the cluster had acknowledged entry");
    checkGuarantee("ReadYourWrites", openRead.own, "although it had written the item in entry");
    checkGuarantee("MonotonicReads", openRead.seen, "although it had already read the item as of entry");
    const key = sessionKey(client, id);
    this.readVersions.set(key, newerVersion(this.readVersions.get(key), returnedVersion));
    return violations;
  }
}
