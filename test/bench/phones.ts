/** The costs of a class that follows the usual run: for each phone, and for the server of the built command. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { millis } from "../../src/base/units.ts";
import type { FollowedRun } from "../../src/data/class/classMessages.ts";
import { linkToFollow } from "../../src/data/class/followed.ts";
import { MARK_EVERY } from "../../src/data/class/limits.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import { LinkFollower } from "../../src/phone/run/linkFollower.ts";
import { sightOf } from "../../src/phone/run/sight.ts";
import { joinRoom, leadWith } from "../support/classRoom.ts";
import { type Figure, repeat } from "./measure.ts";

const PHONES = 80;
const RUNS = 3;

/** Virtual seconds that a phone follows, and real seconds for which the server is watched. */
const SPAN = { phone: 60, server: 8 };

const link = linkToFollow(defaultInputs());
const shop = { search: "headlamp", takesOrders: true, isTold: false } as const;

/** The run at its mark with this number, while it plays at 1x. */
function runAt(mark: number): FollowedRun {
  return { link, mark: { at: millis(5_000 + mark * MARK_EVERY), commands: 0, stand: null } };
}

/** Milliseconds of processor time in which a new follower goes through `marks`, and makes the shop's screen at each. */
async function phoneTime(marks: readonly number[]): Promise<number> {
  const [follower, before] = [new LinkFollower(), process.cpuUsage()];
  for (const mark of marks) await sightOf(follower, { run: runAt(mark), number: 1, shop, search: undefined });
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

/** Milliseconds for which the main thread of a process has run. Only Linux says this. */
function processorTimeOf(pid: number | undefined): number {
  return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "utf8"), 10) / 1e6;
}

async function serverFigures(): Promise<readonly Figure[]> {
  const command = ["dist/node/main.js", "--share", "--no-open", "--port", "0"];
  const server = spawn(process.execPath, command, { stdio: ["ignore", "pipe", "inherit"] });
  try {
    for await (const line of createInterface({ input: server.stdout })) {
      const [, port, key] = /127\.0\.0\.1:(\d+)\/#lead=(\w+)$/.exec(line) ?? [];
      if (key === undefined) continue;
      const lead = await leadWith(Number(port), key);
      const phones = await Promise.all(Array.from({ length: PHONES }, () => joinRoom(Number(port))));
      const bytes = () =>
        phones.flatMap(({ events }) => events).reduce((sum, one) => sum + `data: ${JSON.stringify(one)}\n\n`.length, 0);
      const rates: number[] = [];
      const what = { what: `the server with ${PHONES} phones that follow`, unit: "% of a core", target: "" };
      const time = await repeat(what, RUNS, async () => {
        const [sent, used] = [bytes(), processorTimeOf(server.pid)];
        for (let mark = 0; mark < (SPAN.server * 1_000) / MARK_EVERY; mark += 1) {
          await Promise.all([lead.post("lead", { kind: "run", run: runAt(mark) }), pause(MARK_EVERY)]);
        }
        rates.push((bytes() - sent) / SPAN.server / 1_000);
        return (processorTimeOf(server.pid) - used) / SPAN.server / 10;
      });
      return [time, { ...time, what: "its events to all of them", unit: "kB/s", runs: rates }];
    }
    throw new Error("The command ended without the lecturer's address. Run `npm run build` first.");
  } finally {
    server.kill();
  }
}

export async function phones(): Promise<readonly Figure[]> {
  const marks = Array.from({ length: (SPAN.phone * 1_000) / MARK_EVERY }, (_, mark) => mark);
  const follows = { what: "a phone follows with its shop open", unit: "ms for each virtual s", target: "" };
  const anew = { what: `a phone computes ${SPAN.phone + 5} virtual s anew`, unit: "ms", target: "" };
  return [
    await repeat(follows, RUNS, async () => (await phoneTime(marks)) / SPAN.phone),
    await repeat(anew, RUNS, () => phoneTime([marks.length])),
    ...(await serverFigures()),
  ];
}
