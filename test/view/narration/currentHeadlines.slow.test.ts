// Headlines follow the state of the page's run through waits, seeks and changes of mode.

import { describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { type Address, clientId, clientIds, replicaIds } from "../../../src/base/ids.ts";
import { nextChance, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { seconds } from "../../../src/base/units.ts";
import badImport from "../../../src/data/scenarios/prepared/bad-import.json" with { type: "json" };
import { defaultInputs } from "../../../src/host/firstRun.ts";
import { type Command, createKillCommand } from "../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import { startRushHour } from "../../../src/view/controllers/overload/rushHour.ts";
import { openPreparedRun } from "../../../src/view/controllers/preparedRun.ts";
import { setReplicationMode } from "../../../src/view/controllers/replication/replicationMode.ts";
import { createVectorQuery } from "../../../src/view/controllers/search/searchQueries.ts";
import { performStoryAction } from "../../../src/view/controllers/storyActions.ts";
import { currentLeader } from "../../../src/view/store/clusterSelectors.ts";
import { caseCount } from "../../support/cases.ts";
import { parseFirstReplicaId } from "../../support/clusterOracle.ts";
import { c1, r1, r3 } from "../../support/frames.ts";
import { createHeadlessPage, type HeadlessPage } from "../../support/headlessPage.ts";
import { currentStory, seekAndWait } from "../../support/pagePlayback.ts";

async function giveAt(page: HeadlessPage, at: number, command: Command): Promise<void> {
  await page.session.pause();
  await seekAndWait(page, seconds(at));
  await page.session.command(command);
}

async function headlineAt(page: HeadlessPage, at: number): Promise<string> {
  await seekAndWait(page, seconds(at));
  return currentStory(page).headline;
}

async function pressButton(page: HeadlessPage): Promise<void> {
  await performStoryAction(page, assertDefined(currentStory(page).button, "a button").action);
}

async function openCluster(page: HeadlessPage, cluster: Partial<ClusterConfig>, seed?: number): Promise<void> {
  const { config, ...inputs } = defaultInputs();
  await page.session.open(
    { ...inputs, config: { ...config, seed: seed ?? config.seed, cluster: { ...config.cluster, ...cluster } } },
    seconds(3),
  );
  await seekAndWait(page, seconds(4));
}

/** Searches for the product that was written last. */
async function searchForNewest({ store, session }: HeadlessPage): Promise<void> {
  const puts = store
    .getState()
    .eventFeed.flatMap(({ fact }) =>
      fact.kind === "writeAcknowledged" && fact.operation.kind === "put" ? fact.operation : [],
    );
  const {
    id,
    payload,
    embedding: { values },
  } = assertDefined(puts.at(-1), "a write");
  store.getState().chooseQuery(createVectorQuery({ id, payload, values }));
  store.patchState({ comparison: await session.query("search", values, 5) });
}

describe("the headline", () => {
  it("says that a restarted replica is catching up only until it has", async () => {
    const page = await createHeadlessPage();
    await giveAt(page, 5, createKillCommand(r1));
    await giveAt(page, 7, { kind: "restart", replicaId: r1 });
    await vi.waitFor(() => expect(currentStory(page).headline).toBe("r1 is back and catching up."));
    expect(await headlineAt(page, 40)).toBe("r1 is back and has caught up.");
    expect(await headlineAt(page, 7.001)).toBe("r1 is back and catching up.");
  });

  it("leads with the failing searches of a rush hour, and points to the queues", async () => {
    const page = await createHeadlessPage();
    await startRushHour(page);
    await giveAt(page, 8, createKillCommand(r3));
    await giveAt(page, 18, { kind: "restart", replicaId: r3 });
    page.store.getState().openView("stage");
    for (const at of [18.001, 19, 21, 25, caseCount(620, 60)]) {
      expect(await headlineAt(page, at)).toMatch(/searches are failing\.$/i);
      expect(currentStory(page).reason).toMatch(/queues/);
    }
    await pressButton(page);
    expect(page.store.getState().view).toBe("load");
    expect(await headlineAt(page, 7)).toBe("Three replicas hold the same vectors.");
  });

  it("names the new leader, and no stale reads, if no client is on the minority side", async () => {
    const page = await createHeadlessPage();
    await openCluster(page, { replicaCount: 9, writeQuorum: 5, readQuorum: 5 });
    await giveAt(page, 5, { kind: "partition", groups: [replicaIds(9).slice(5)] });
    const headline = await headlineAt(page, 9);
    expect(headline).toBe(
      `r${currentLeader(page.store.getState().replicas)?.replicaId} is now the leader. Writes continue.`,
    );
    expect(currentStory(page).reason).toMatch(/^r6 lacks a majority and cannot acknowledge writes\./);
    await searchForNewest(page);
    expect(currentStory(page).headline).toBe(headline);
    await setReplicationMode(page, "leaderless");
    await page.session.pause();
    await seekAndWait(page, seconds(12));
    await searchForNewest(page);
    expect(currentStory(page).headline).toBe("r6, r7, r8 and r9 are isolated. Writes continue.");
  });

  it("mentions a bulk delete while a script takes backups", async () => {
    const page = await createHeadlessPage();
    await openPreparedRun(page, badImport, "backups");
    await giveAt(page, 25, { kind: "deleteCategory", client: c1, category: "Tents" });
    page.store.getState().openView("stage");
    expect(await headlineAt(page, 45)).toBe("c1 sent a bulk delete for “Tents”.");
    await pressButton(page);
    expect(page.store.getState().view).toBe("backups");
  });
});

describe("“serving stale data”", () => {
  it("does not outlive its search's partition, or precede the search", async () => {
    const page = await createHeadlessPage();
    const partition: Command = { kind: "partition", groups: [[r3, clientId(3)]] };
    await giveAt(page, 5, partition);
    await seekAndWait(page, seconds(9));
    await searchForNewest(page);
    expect(await headlineAt(page, 10)).toMatch(/^r3 is serving stale data/);
    expect(await headlineAt(page, 5.5)).not.toMatch(/stale/);
    await giveAt(page, 10, { kind: "heal" });
    await giveAt(page, 15, partition);
    expect(await headlineAt(page, 15.5)).not.toMatch(/stale/);
  });

  const SETTINGS: readonly Partial<ClusterConfig>[] = [
    ...(["any", "leader", "linearizable", "bounded", "session", "quorum"] as const).map((readPolicy) => ({
      readPolicy,
    })),
    { mode: "leaderless" },
    { mode: "leaderless", readQuorum: 1 },
  ];

  it("appears only if clients get answers from a replica that lacks writes, in random partitions", async () => {
    const page = await createHeadlessPage();
    let claims = 0;
    for (let seed = 0; seed < caseCount(80, SETTINGS.length); seed += 1) {
      const rng = rngStream(seed, StreamKind.faults, 23);
      await openCluster(page, assertDefined(SETTINGS[seed % SETTINGS.length], "settings"), seed);
      const side: readonly Address[] = [
        r1,
        ...clientIds(2).filter(() => seed < SETTINGS.length || nextChance(rng, 0.5)),
      ];
      await giveAt(page, 5, { kind: "partition", groups: [side] });
      await seekAndWait(page, seconds(10));
      await searchForNewest(page);
      const headline = await headlineAt(page, 20);
      if (!headline.includes("serving stale data")) continue;
      claims += 1;
      const facts = page.store.getState().eventFeed.flatMap(({ at, fact }) => (at > seconds(10) ? fact : []));
      expect(parseFirstReplicaId(headline)).toBe(r1);
      expect(
        facts.some((fact) => fact.kind === "answered" && fact.by === r1),
        `seed ${seed}`,
      ).toBe(true);
      expect(
        facts.some(({ kind }) => kind === "writeAcknowledged"),
        `seed ${seed}`,
      ).toBe(true);
    }
    expect(claims).toBeGreaterThan(1);
  });
});
