// No sequence of commands, undo, redo and branch switches loses a run.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Micros, seconds } from "../../../../src/base/units.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../../../src/model/protocol/session.ts";
import { formatBranchName } from "../../../../src/view/narration/events/commandText.ts";
import { FIRST_BRANCH } from "../../../../src/view/store/timeline/branch.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { caseCount } from "../../../support/cases.ts";
import { r1 } from "../../../support/frameBuilders.ts";

/** A fake app without a session, which tracks the open run and calls the store as the controllers do. */
function aPage() {
  const store = createViewStore();
  let seed = 1;
  let inputs: RunInputs = { config: defaultRun(seed), commands: [] };
  let now: Micros = seconds(5);
  let end: Micros = now;
  const left = () => ({ inputs, at: now });
  const enter = (saved: { readonly inputs: RunInputs; readonly at: Micros }) => {
    ({ inputs, at: now } = saved);
    end = now;
  };
  return {
    store,
    open: () => inputs,
    go: (at: Micros) => {
      now = at;
      if (at > end) end = at;
    },
    kill: () => {
      const before = inputs;
      const commands = [
        ...inputs.commands.filter(({ at }) => at <= now),
        { at: now, command: { kind: "crash", replicaId: r1 } } as const,
      ];
      store.getState().recordChange({ before, at: now, end, name: `killed at ${now}` });
      inputs = { ...inputs, commands };
      end = now;
    },
    another: () => {
      store.getState().recordRunOpened(left());
      seed += 1;
      enter({ inputs: { ...inputs, config: defaultRun(seed), commands: [] }, at: seconds(5) });
    },
    undo: () => {
      const saved = store.getState().undoRuns.at(-1);
      if (saved === undefined) return;
      store.getState().recordUndo(left());
      enter(saved);
    },
    redo: () => {
      const saved = store.getState().redoRuns.at(-1);
      if (saved === undefined) return;
      store.getState().recordRedo(left());
      enter(saved);
    },
    change: (position: number) => {
      const { branches } = store.getState();
      const target = branches[position % Math.max(1, branches.length)];
      if (target === undefined) return;
      store.getState().enterBranch(target, left());
      enter(target);
    },
  };
}

const textOf = ({ config, commands }: RunInputs) => JSON.stringify([config.seed, commands]);

describe("branches", () => {
  it("are named after what was done, and when", () => {
    expect(formatBranchName({ kind: "crash", replicaId: r1 }, seconds(7), { leaderships: [] })).toBe(
      "Killed r1, at 7.000 s",
    );
  });

  it("are created by a command in the past, but not by one at the end", () => {
    const page = aPage();
    page.go(seconds(10));
    page.kill();
    expect(page.store.getState()).toMatchObject({ branches: [], currentBranch: FIRST_BRANCH });
    const whole = page.open();
    page.go(seconds(20));
    page.go(seconds(7));
    page.kill();
    const { branches, currentBranch } = page.store.getState();
    expect(branches).toEqual([{ ...FIRST_BRANCH, inputs: whole, at: seconds(20) }]);
    expect(currentBranch).toEqual({ id: 2, name: `killed at ${seconds(7)}` });
  });

  it("are created when the script is ended, but not when it continues", () => {
    const step = { at: seconds(8), command: { kind: "crash", replicaId: r1 }, script: true } as const;
    const before: RunInputs = { config: defaultRun(1), commands: [step] };
    const deed = { before, at: seconds(7), end: seconds(7), name: "done" };
    const { store } = aPage();
    store.getState().recordChange(deed);
    expect(store.getState()).toMatchObject({ branches: [], undoRuns: [{ inputs: before }] });
    store.getState().recordChange({ ...deed, endsScript: true });
    expect(store.getState().branches).toEqual([{ ...FIRST_BRANCH, inputs: before, at: seconds(7) }]);
  });

  it("can be switched, and the switch can be undone", () => {
    const page = aPage();
    page.go(seconds(20));
    page.go(seconds(7));
    page.kill();
    const branch = page.open();
    page.change(0);
    expect(page.open().commands).toEqual([]);
    expect(page.store.getState().branches).toMatchObject([{ id: 2, inputs: branch }]);
    expect(page.store.getState().currentBranch).toEqual(FIRST_BRANCH);
    page.undo();
    expect(page.open()).toBe(branch);
    expect(page.store.getState().branches).toMatchObject([FIRST_BRANCH]);
  });

  it("preserve the redo stack after a new command", () => {
    const page = aPage();
    page.kill();
    const once = page.open();
    page.undo();
    expect(page.store.getState().branches).toEqual([]);
    page.go(seconds(6));
    page.kill();
    expect(page.store.getState().redoRuns).toEqual([]);
    expect(page.store.getState().branches).toMatchObject([{ name: "First run, undone at 5.000 s", inputs: once }]);
  });

  it("never lose a run under random actions", async () => {
    const steps = fc.array(
      fc.oneof(
        fc.record({ kind: fc.constant("go" as const), at: fc.integer({ min: 5, max: 60 }) }),
        fc.record({ kind: fc.constant("change" as const), at: fc.nat(9) }),
        fc.record({ kind: fc.constantFrom("kill" as const, "kill" as const, "undo" as const, "redo" as const) }),
        fc.record({ kind: fc.constant("another" as const) }),
      ),
      { maxLength: 30 },
    );
    await fc.assert(
      fc.property(steps, (all) => {
        const page = aPage();
        const done = new Set<string>();
        for (const step of all) {
          if (step.kind === "go") page.go(seconds(step.at));
          else if (step.kind === "change") page.change(step.at);
          else page[step.kind]();
          done.add(textOf(page.open()));
        }
        const { undoRuns, redoRuns, branches } = page.store.getState();
        const saved = [...undoRuns, ...redoRuns];
        const kept = [...saved, ...branches, ...saved.flatMap(({ siblings = [] }) => siblings)];
        const texts = new Set([...kept.map(({ inputs }) => textOf(inputs)), textOf(page.open())]);
        const commands = (text: string) => text.slice(0, -2);
        // A run that was continued contains its earlier commands as a prefix.
        for (const text of done) expect([...texts].some((other) => other.startsWith(commands(text)))).toBe(true);
        const ids = [...branches.map(({ id }) => id), page.store.getState().currentBranch.id];
        expect(new Set(ids).size).toBe(ids.length);
      }),
      { numRuns: caseCount(300, 75) },
    );
  });
});

describe("a notification", () => {
  const steps = ["kill", "another", "undo", "redo"] as const;

  it.each(steps)("is cleared by the next step (%s) only if it offers undo", (step) => {
    const page = aPage();
    page.kill();
    page.another();
    page.undo();
    page.store.getState().notify("Started a new run.", "undo");
    page[step]();
    expect(page.store.getState().notice).toBeUndefined();
    page.store.getState().notify("Scripted events will continue.", "endScript");
    page.kill();
    expect(page.store.getState().notice?.text).toBe("Scripted events will continue.");
  });
});
