// Checks that each fault has a control, and that the control sends the right command.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../../../src/base/units.ts";
import type { UserCommand } from "../../../../../../src/model/protocol/commands.ts";
import { HEALTHY } from "../../../../../../src/model/protocol/replication/step.ts";
import { findPartitionPanel } from "../../../../../support/partitionPanel.ts";
import "../../../../../../src/view/ui/shell/dialogs/Dialogs.tsx";
import "../../../../../../src/view/ui/shell/panels/inspection/InspectorPanel.tsx";
import { aConfig, aFlight, aFrame, aReplica, c1, leading, r1, r2, r3 } from "../../../../../support/frameBuilders.ts";
import { healthyTrio, partitionOfFive } from "../../../../../support/frames.ts";
import { chooseMenuItem } from "../../../../../support/menus.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";
import { renderStage } from "../../../../../support/renderStage.tsx";
import { openSettings } from "../../../../../support/settings.ts";

const figure = (name: RegExp) => screen.getByRole("button", { name });

type App = Awaited<ReturnType<typeof renderApp>>;

/** Opens a stage element's menu and follows a path of entries. */
async function choose({ user }: App, on: RegExp, ...verbs: readonly (string | RegExp)[]): Promise<void> {
  await user.click(figure(on));
  await chooseMenuItem(user, ...verbs);
  await waitFor(() => expect(screen.queryByRole("menu")).not.toBeInTheDocument());
}

describe("a replica's menu", () => {
  const cases: readonly (readonly [readonly (string | RegExp)[], UserCommand])[] = [
    [["Isolate"], { kind: "isolate", replicaId: r2 }],
    [["More", "Process", "Pause", "Until resumed"], { kind: "pause", replicaId: r2 }],
    [["More", "Process", "Pause", "For 1 s"], { kind: "pause", replicaId: r2, lasts: seconds(1) }],
    [["More", "Process", "Speed", "20× slower"], { kind: "slow", replicaId: r2, factor: 20 }],
    [["More", "Process", "Reject writes"], { kind: "refuseWrites", replicaId: r2 }],
    [["More", "Disk", "Slow sync"], { kind: "disk", replicaId: r2, syncTime: millis(20), lies: false }],
    [["More", "Disk", "Unsafe sync"], { kind: "disk", replicaId: r2, syncTime: seconds(1), lies: true }],
    [["More", "Disk", "Corrupt a record"], { kind: "corrupt", replicaId: r2 }],
    [["More", "Disk", "Wipe and restart"], { kind: "wipe", replicaId: r2 }],
    [["More", "Clock", "Behind by 1 s"], { kind: "clock", replicaId: r2, offset: seconds(-1), drift: 0 }],
    [["More", "Clock", "20% slow"], { kind: "clock", replicaId: r2, offset: seconds(0), drift: -0.2 }],
    [["More", "Leadership", "Force promotion"], { kind: "promote", replicaId: r2 }],
    [["More", "Leadership", "Transfer here"], { kind: "transfer", replicaId: r2 }],
  ];

  it.each(cases)("%j", async (verbs, command) => {
    const app = await renderStage({ frame: healthyTrio });
    await choose(app, /^replica r2/, ...verbs);
    expect(app.session.commands).toEqual([command]);
  });

  const listEntries = async (): Promise<readonly (string | null | undefined)[]> =>
    (await screen.findAllByRole("menuitem")).map(({ firstChild }) => firstChild?.textContent);
  const cutFrom = (...peers: readonly (typeof r1)[]) =>
    peers.flatMap((peer) => [
      { from: r2, to: peer },
      { from: peer, to: r2 },
    ]);

  it("has the common actions and More", async () => {
    const { user } = await renderStage({ frame: healthyTrio });
    await user.click(figure(/^replica r2/));
    expect(await listEntries()).toEqual([
      "Kill",
      "Isolate",
      "Slow down",
      "Lag behind",
      "Time out now",
      "Inspect",
      "Search here",
      "More",
    ]);
  });

  it.each([
    ["partly disconnected", [r1], "Isolate", "Heal the network", "heal"],
    ["isolated", [r1, r3], "Heal the network", "Isolate", "isolate"],
  ])("can both isolate and heal a replica that is %s", async (_, peers, first, other, kind) => {
    const { user, session } = await renderStage({ frame: { ...healthyTrio, disconnectedLinks: cutFrom(...peers) } });
    await user.click(figure(/^replica r2/));
    expect(await listEntries()).toEqual([
      "Kill",
      first,
      "Slow down",
      "Lag behind",
      "Time out now",
      "Inspect",
      "Search here",
      "More",
    ]);
    await chooseMenuItem(user, "More", other);
    expect(session.commands).toMatchObject([{ kind }]);
  });

  it("offers to clear active faults", async () => {
    const ill = { conditions: { ...HEALTHY, paused: true, refusesWrites: true } };
    const frame = aFrame({ replicas: [aReplica(r1, { status: leading([r2]) }), aReplica(r2, { status: ill })] });
    const app = await renderStage({ frame });
    await choose(app, /^replica r2/, "More", "Process", "Resume");
    await choose(app, /^replica r2/, "More", "Process", "Accept writes");
    await choose(app, /^replica r2/, "More", "Process", "Speed", "Full speed");
    expect(app.session.commands).toEqual([
      { kind: "resume", replicaId: r2 },
      { kind: "acceptWrites", replicaId: r2 },
      { kind: "slow", replicaId: r2, factor: 1 },
    ]);
  });

  it("opens a dialog whose numeric values apply as they are typed", async () => {
    const app = await renderApp({ frame: healthyTrio });
    await choose(app, /^replica r2/, "More", "Set faults…");
    const dialog = within(await screen.findByRole("dialog", { name: "Faults of r2" }));
    const type = async (name: string, text: string) => {
      const field = dialog.getByRole("textbox", { name });
      await app.user.clear(field);
      await app.user.type(field, text);
      return field;
    };
    await type("Slowdown", "7");
    await type("Clock drift (negative is slow)", "5");
    await type("Extra sync time", "9");
    await type("Pause duration", "350");
    await app.user.click(dialog.getByRole("button", { name: "Pause" }));
    await app.user.click(dialog.getByRole("switch", { name: "Unsafe sync" }));
    expect(app.session.commands).toEqual([
      { kind: "slow", replicaId: r2, factor: 7 },
      { kind: "clock", replicaId: r2, offset: 0, drift: 0.05 },
      { kind: "disk", replicaId: r2, syncTime: millis(9), lies: false },
      { kind: "pause", replicaId: r2, lasts: millis(350) },
      { kind: "disk", replicaId: r2, syncTime: seconds(1), lies: true },
    ]);
    expect(await type("Slowdown", "0")).toHaveAccessibleDescription(/too small/);
  });
});

describe("the messages of a link", () => {
  it("are listed in arrival order while paused, and can be delayed", async () => {
    const late = aFlight(r1, r2, 0.2, { shape: "entries", entryCount: 2 });
    const soon = aFlight(r2, r1, 0.8, { shape: "accepted" });
    const frame = aFrame({ flights: [late, soon, aFlight(r1, r3, 0.5)] });
    const app = await renderApp({ frame });
    await app.user.click(figure(/^link r1 to r2/));
    await chooseMenuItem(app.user, "Messages in flight: 2");
    const listed = await screen.findAllByRole("menuitem", { name: /to go$/ });
    expect(listed.map(({ textContent }) => textContent)).toEqual([
      expect.stringContaining("r2 → r1"),
      expect.stringContaining("r1 → r2"),
    ]);
    await chooseMenuItem(app.user, /r1 → r2, .* to go/);
    await app.user.click(await screen.findByRole("button", { name: "Delay" }));
    await chooseMenuItem(app.user, "Delay by 100 ms");
    expect(app.session.commands).toEqual([
      { kind: "message", flight: late.id, action: { kind: "delay", by: millis(100) } },
    ]);
  });

  it("can be dropped during playback by waiting for the next one", async () => {
    let tries = 0;
    const problem = { field: "flight", message: "No message is under way from r1 to r2." };
    const app = await renderApp({
      frame: { ...healthyTrio, isPlaying: true },
      answer: () => {
        tries += 1;
        return tries < 3 ? { isAccepted: false, problem } : { isAccepted: true, at: seconds(5) };
      },
    });
    await choose(app, /^link r1 to r2/, "Next message r1 → r2", "Drop");
    await waitFor(() => expect(tries).toBe(1));
    await app.emit();
    await waitFor(() => expect(tries).toBe(2));
    await app.emit();
    await waitFor(() => expect(tries).toBe(3));
    expect(app.session.commands.at(-1)).toEqual({
      kind: "nextMessage",
      from: r1,
      to: r2,
      of: undefined,
      action: { kind: "drop" },
    });
    expect(screen.queryByText(problem.message)).not.toBeInTheDocument();
  });

  it("cause an error if none is in flight while paused", async () => {
    const problem = { field: "flight", message: "No message is under way from r2 to r1." };
    const app = await renderApp({ frame: healthyTrio, answer: () => ({ isAccepted: false, problem }) });
    await choose(app, /^link r1 to r2/, "Next message r2 → r1", "Duplicate");
    expect(await screen.findByText(problem.message)).toBeVisible();
  });
});

describe("a message on the stage", () => {
  it("pauses playback when clicked, and can be dropped from the inspector", async () => {
    const flight = aFlight(r1, r2, 0.5, { shape: "entries", entryCount: 1 });
    const app = await renderApp({ frame: aFrame({ flights: [flight], isPlaying: true, playbackRate: 0.001 }) });
    await app.emit();
    const link = figure(/^link r1 to r2/);
    const middle = /M([\d.-]+),([\d.-]+)[LQ].*?([\d.-]+),([\d.-]+)$/.exec(
      link.querySelector(".stage-link-hit")?.getAttribute("d") ?? "",
    );
    const [, x1, y1, x2, y2] = (middle ?? []).map(Number);
    const at = { clientX: ((x1 ?? 0) + (x2 ?? 0)) / 2, clientY: ((y1 ?? 0) + (y2 ?? 0)) / 2 };
    await app.user.pointer([
      { target: link, coords: at },
      { keys: "[MouseLeft]", target: link, coords: at },
    ]);
    expect(await screen.findByRole("heading", { name: /from r1 to r2$/ })).toBeVisible();
    expect(app.session.frame.isPlaying).toBe(false);
    await app.user.click(screen.getByRole("button", { name: "Drop" }));
    expect(app.session.commands).toEqual([{ kind: "message", flight: flight.id, action: { kind: "drop" } }]);
  });
});

describe("a link's latency", () => {
  it("opens from the link's menu, with that direction selected and focused", async () => {
    const app = await renderApp({ frame: healthyTrio });
    await choose(app, /^link r2 to r3/, "Link settings", "r3 → r2");
    const section = within(await screen.findByRole("region", { name: "Link settings" }));
    await waitFor(() => expect(section.getByRole("combobox", { name: "From" })).toHaveFocus());
    expect(section.getByRole("combobox", { name: "From" })).toHaveValue("r3");
    expect(section.getByRole("combobox", { name: "To" })).toHaveValue("r2");
    await app.user.selectOptions(section.getByRole("combobox", { name: "Distribution" }), "exponential");
    expect(app.session.commands).toMatchObject([
      { kind: "setLink", from: r3, to: r2, quality: { latency: { kind: "exponential" } } },
    ]);
  });

  it("includes the distance of a replica that was moved away", async () => {
    const replicas = healthyTrio.replicas.map((one) =>
      one.replicaId === r3
        ? { ...one, status: { ...one.status, conditions: { ...HEALTHY, extraLatency: millis(20) } } }
        : one,
    );
    const app = await renderApp({ frame: { ...healthyTrio, replicas } });
    await choose(app, /^link r1 to r3/, "Link settings", "r1 → r3");
    const section = within(await screen.findByRole("region", { name: "Link settings" }));
    expect(section.getByText(/^Mean 33 ms, 99.9% within 35 ms. This includes 20 ms/)).toBeVisible();
    await app.user.selectOptions(section.getByRole("combobox", { name: "To" }), "r2");
    expect(section.getByText(/^Mean 13 ms/)).toBeVisible();
  });

  it("is multiplied from the link's own latency, not from the network's", async () => {
    const { config } = healthyTrio;
    const quality = { ...config.network.quality, latency: { kind: "constant", value: millis(100) } } as const;
    const network = { ...config.network, overrides: [{ from: r1, to: r3, quality }] };
    const app = await renderStage({ frame: { ...healthyTrio, config: { ...config, network } } });
    await choose(app, /^link r1 to r3/, "Increase latency 5×");
    expect(app.session.commands[0]).toMatchObject({ quality: { latency: { value: millis(500) } } });
  });

  it("can differ for requests and replies, shows its minimum, and can be copied to the reverse direction", async () => {
    const app = await renderApp({ frame: healthyTrio });
    await openSettings(app, "Link settings");
    const section = within(await screen.findByRole("region", { name: "Link settings" }));
    await app.user.click(section.getByRole("switch", { name: "Separate settings for replies" }));
    const { network } = aConfig(3);
    const { latency } = network.quality;
    const quality = { ...network.quality, latencyByClass: { request: latency, reply: latency } };
    expect(app.session.commands).toEqual([{ kind: "setLink", from: r1, to: r2, quality }]);
    await app.emit({
      config: { ...aConfig(3), network: { ...network, overrides: [{ from: r1, to: r2, quality }] } },
    });
    const replies = within(section.getByRole("group", { name: /^Replies/ }));
    await app.user.selectOptions(replies.getByRole("combobox", { name: "Distribution" }), "normal");
    expect(app.session.commands.at(-1)).toMatchObject({
      quality: { latencyByClass: { request: latency, reply: { kind: "normal" } } },
    });
    expect(replies.getByText(/the minimum of 0\.1 ms has no effect/)).toBeVisible();
    await app.user.click(section.getByRole("button", { name: "Same in both directions" }));
    expect(app.session.commands.at(-1)).toEqual({ kind: "setLink", from: r2, to: r1, quality });
  });

  it("accepts measured samples, validated on blur", async () => {
    const { network } = aConfig(3);
    const quality = { ...network.quality, latency: { kind: "samples" as const, values: [millis(10)] } };
    const app = await renderApp({ frame: aFrame({ config: { ...aConfig(3), network: { ...network, quality } } }) });
    await openSettings(app, "Network latency");
    const section = within(await screen.findByRole("region", { name: "Network latency" }));
    const values = section.getByRole("textbox", { name: /^Values in ms/ });
    await app.user.clear(values);
    await app.user.type(values, "4, five");
    await app.user.tab();
    expect(values).toHaveAccessibleDescription(/“five” is not a number/);
    await app.user.clear(values);
    await app.user.type(values, "4, 90");
    await app.user.tab();
    expect(app.session.commands).toEqual([
      { kind: "setNetwork", quality: { ...quality, latency: { kind: "samples", values: [millis(4), millis(90)] } } },
    ]);
  });
});

describe("processing and disk costs", () => {
  it("can be changed in the settings", async () => {
    const app = await renderApp({ frame: healthyTrio });
    await openSettings(app, "Processing and disks");
    const section = within(await screen.findByRole("region", { name: "Processing and disks" }));
    const work = section.getByRole("textbox", { name: "Processing time" });
    await app.user.clear(work);
    await app.user.type(work, "3");
    expect(app.session.commands).toEqual([{ kind: "setCosts", processingCost: millis(3), diskSync: 0 }]);
    await app.user.clear(work);
    await app.user.type(work, "-3");
    expect(work).toHaveAccessibleDescription(/too small/);
    expect(app.session.commands).toHaveLength(1);
  });
});

describe("random faults", () => {
  const plan = { fault: { kind: "pause" }, every: seconds(30), lasts: seconds(10) } as const;

  it("start from the dialog that G opens", async () => {
    const app = await renderApp({ frame: healthyTrio });
    await app.user.keyboard("g");
    const dialog = within(await screen.findByRole("dialog", { name: "Random faults" }));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Fault" }), "pause");
    for (const [name, text] of [
      ["Every", "30"],
      ["Duration", "10"],
    ] as const) {
      const field = dialog.getByRole("textbox", { name });
      await app.user.clear(field);
      await app.user.type(field, text);
    }
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    expect(app.session.commands).toEqual([{ kind: "setGameDay", plan }]);
    await waitFor(() => expect(screen.queryByRole("dialog")).not.toBeInTheDocument());
  });

  it("show a badge on the stage that stops them", async () => {
    const app = await renderApp({ frame: aFrame({ randomFaults: { plan, nextAt: seconds(17), faultCount: 3 } }) });
    const tag = figure(/^Stop random faults, 3 so far: pause a replica every 30 s$/);
    await app.user.click(tag);
    expect(app.session.commands).toEqual([{ kind: "setGameDay", plan: undefined }]);
    await app.emit({ randomFaults: undefined });
    expect(screen.queryByRole("button", { name: /random faults/ })).not.toBeInTheDocument();
  });
});

describe("a client", () => {
  it("sends a search from its menu", async () => {
    const app = await renderStage({ frame: healthyTrio });
    await choose(app, /^client c1/, "Send a search: waterproof trail running shoe");
    expect(app.session.commands).toMatchObject([{ kind: "search", client: c1, k: 5 }]);
    const [command] = app.session.commands;
    expect(command?.kind === "search" ? command.values.length : 0).toBe(256);
  });

  it("opens its link settings from its menu", async () => {
    const app = await renderApp({ frame: healthyTrio });
    await choose(app, /^client c1/, /^Settings for the link to r1/);
    expect(app.store.getState().selection).toEqual({ kind: "link", from: c1, to: r1 });
    await act(async () => {});
    expect(await screen.findByRole("region", { name: "Link settings" })).toBeVisible();
  });
});

describe("a partition", () => {
  it("may have as many groups as there are replicas", async () => {
    const app = await renderApp({ frame: partitionOfFive });
    await app.user.keyboard("p");
    const panel = within(await findPartitionPanel());
    await app.user.click(panel.getByRole("button", { name: "Isolate every replica" }));
    await app.user.click(panel.getByText("Choose each side"));
    await app.user.click(panel.getByRole("radio", { name: "r5 on side D" }));
    await app.user.click(panel.getByRole("button", { name: "Partition the network" }));
    const [command] = app.session.commands;
    if (command?.kind !== "partition") throw new Error("No partition was ordered.");
    expect(command.groups.map((group) => group.filter((address) => address < 10))).toEqual([[r1], [r2], [r3], [4, 5]]);
  });
});
