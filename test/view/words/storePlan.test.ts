// The page says beforehand which copies move when a machine joins or leaves. Then it does, and they do.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { MachineId } from "../../../src/model/protocol/shards.ts";
import { shownMoves } from "../../../src/model/shards/moves.ts";
import type { Supposed } from "../../../src/view/store/interfaceState.ts";
import { moveWords } from "../../../src/view/words/storeMoves.ts";
import { canJoin, machinePlanOf } from "../../../src/view/words/storePlan.ts";
import { cases } from "../../support/cases.ts";
import { changeMachinesAtRandom } from "../../support/machineChanges.ts";
import { pictureOfStore, storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const m3 = replicaId(3);
const CHANGES: readonly Supposed[] = [{ what: "joins" }, { what: "leaves", machine: m3 }];

describe("a change of machines", () => {
  it.each(["emptiest", "ring", "modulo"] as const)("moves the copies that were foretold, %s", (placement) => {
    for (const supposed of CHANGES) {
      const run = watchedStore(storeConfig(2, { placement }), tinyDataset);
      run.runUntil(seconds(1));
      const before = pictureOfStore(run);
      const plan = before.store && machinePlanOf(before.store, before.config, supposed);
      expect(plan?.moves.length).toBe(plan?.moved[placement]);
      run.command(supposed.what === "joins" ? { kind: "addMachine" } : { kind: "removeMachine", machine: m3 });
      const ways = pictureOfStore(run).store?.moves.map(({ shard, copy, from, to }) => ({ shard, copy, from, to }));
      expect(plan?.moves.map(({ shard, copy, from, to }) => ({ shard, copy, from, to }))).toEqual(ways);
    }
  });

  it("moves them too while machines are down and the network is cut, and none to where it cannot go", () => {
    const placements = ["emptiest", "ring", "modulo"] as const;
    let foretold = 0;
    for (let seed = 1; seed <= cases(600, 10); seed += 1) {
      const placement = placements[seed % 3] ?? "emptiest";
      const run = watchedStore(storeConfig(seed, { placement, count: 3, machines: 4 }), tinyDataset);
      const waysNow = () =>
        shownMoves(run.store.state).map(({ shard, copy, from, to }) => [shard, copy, from, to].join(" "));
      changeMachinesAtRandom(
        run,
        seed,
        seconds(1.2),
        () => true,
        (command) => {
          const { store, config } = pictureOfStore(run);
          const before = waysNow();
          const supposed: Supposed | undefined =
            command.kind === "addMachine"
              ? { what: "joins" }
              : command.kind === "removeMachine"
                ? { what: "leaves", machine: command.machine }
                : undefined;
          const isShown = store !== undefined && (command.kind !== "addMachine" || canJoin(store));
          const plan = isShown ? machinePlanOf(store, config, supposed) : undefined;
          run.command(command);
          const { machines, wanted } = run.store.state;
          const isUp = (id: MachineId) => machines.some((machine) => machine.id === id && machine.isUp);
          for (const { shard, to } of shownMoves(run.store.state)) {
            const free = machines.filter(({ id, isLeaving }) => !isLeaving && wanted[shard]?.includes(id) !== true);
            if (!isUp(to))
              expect(
                free.filter(({ id }) => isUp(id)),
                `seed ${seed}`,
              ).toEqual([]);
          }
          if (supposed === undefined || !isShown) return;
          const told = plan?.moves.map(({ shard, copy, from, to }) => [shard, copy, from, to].join(" "));
          expect(told, `seed ${seed}`).toEqual(waysNow().filter((way) => !before.includes(way)));
          foretold += told?.length ?? 0;
        },
      );
    }
    expect(foretold).toBeGreaterThan(50);
  });

  it("says for which machine a copy waits", () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const halves = [replicaIds(3), [4, 5, 6].map(replicaId)];
    run.command({ kind: "partition", groups: halves });
    run.runUntil(seconds(2));
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(4));
    const { store } = pictureOfStore(run);
    // Its shard has a copy on m3 too, which is cut off and lacks what was saved since.
    expect(store?.moves.map((move) => moveWords(store, move))).toEqual(["waits for m3"]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(6));
    expect(pictureOfStore(run).store?.moves).toEqual([]);
  });

  it("is none that would leave fewer machines than copies", () => {
    const { store, config } = pictureOfStore(watchedStore(storeConfig(1, { machines: 3 }), tinyDataset));
    expect(store && machinePlanOf(store, config, { what: "leaves", machine: m3 })).toBeUndefined();
  });
});
