/** Measures the cost of a class following the default run, for each phone and for the server. */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { millis } from "../../src/base/units.ts";
import type { FollowedRun } from "../../src/data/classroom/classMessages.ts";
import { COMMIT_MARK_INTERVAL_MS } from "../../src/data/classroom/limits.ts";
import { createPhoneRunLink } from "../../src/data/link/followedRun.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import { RunFollower } from "../../src/phone/run/runFollower.ts";
import { handlePhoneRequest } from "../../src/phone/run/workerProtocol.ts";
import { connectLecturer, connectStudent } from "../support/classroomClients.ts";
import { type BenchmarkResult, measureRepeatedly } from "./measure.ts";

const PHONES = 80;
const RUNS = 3;

/** Virtual seconds that a phone follows, and real seconds for which the server is watched. */
const DURATION_SECONDS = { phone: 60, server: 8 };

const link = createPhoneRunLink(defaultInputs());
const shop = { search: "headlamp", takesOrders: true, isTold: false } as const;

/** The position update with the given index, during playback at 1x. */
function runAt(mark: number): FollowedRun {
  return { link, mark: { at: millis(5_000 + mark * COMMIT_MARK_INTERVAL_MS), commands: 0, stand: null } };
}

/** Returns the CPU milliseconds that a phone needs to follow `marks` and build its shop screen at each. */
async function phoneTime(marks: readonly number[]): Promise<number> {
  const [follower, before] = [new RunFollower(), process.cpuUsage()];
  for (const mark of marks)
    await handlePhoneRequest(follower, { run: runAt(mark), number: 1, shop, search: undefined });
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

/** Returns the CPU milliseconds of a process's main thread. Works only on Linux. */
function processorTimeOf(pid: number | undefined): number {
  return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "utf8"), 10) / 1e6;
}

async function serverFigures(): Promise<readonly BenchmarkResult[]> {
  const command = ["dist/node/main.js", "--share", "--no-open", "--port", "0"];
  const server = spawn(process.execPath, command, { stdio: ["ignore", "pipe", "inherit"] });
  try {
    for await (const line of createInterface({ input: server.stdout })) {
      const [, port, key] = /127\.0\.0\.1:(\d+)\/#lead=(\w+)$/.exec(line) ?? [];
      if (key === undefined) continue;
      const lead = await connectLecturer(Number(port), key);
      const phones = await Promise.all(Array.from({ length: PHONES }, () => connectStudent(Number(port))));
      const bytes = () =>
        phones.flatMap(({ events }) => events).reduce((sum, one) => sum + `data: ${JSON.stringify(one)}\n\n`.length, 0);
      const rates: number[] = [];
      const what = { what: `the server with ${PHONES} phones that follow`, unit: "% of a core", target: "" };
      const time = await measureRepeatedly(what, RUNS, async () => {
        const [sent, used] = [bytes(), processorTimeOf(server.pid)];
        for (let mark = 0; mark < (DURATION_SECONDS.server * 1_000) / COMMIT_MARK_INTERVAL_MS; mark += 1) {
          await Promise.all([lead.post("lead", { kind: "run", run: runAt(mark) }), pause(COMMIT_MARK_INTERVAL_MS)]);
        }
        rates.push((bytes() - sent) / DURATION_SECONDS.server / 1_000);
        return (processorTimeOf(server.pid) - used) / DURATION_SECONDS.server / 10;
      });
      return [time, { ...time, what: "its events to all of them", unit: "kB/s", runs: rates }];
    }
    throw new Error("The command ended without the lecturer's address. Run `npm run build` first.");
  } finally {
    server.kill();
  }
}

export async function benchmarkPhones(): Promise<readonly BenchmarkResult[]> {
  const marks = Array.from({ length: (DURATION_SECONDS.phone * 1_000) / COMMIT_MARK_INTERVAL_MS }, (_, mark) => mark);
  const follows = { what: "a phone follows with its shop open", unit: "ms for each virtual s", target: "" };
  const fromScratch = {
    what: `a phone computes ${DURATION_SECONDS.phone + 5} virtual s from scratch`,
    unit: "ms",
    target: "",
  };
  return [
    await measureRepeatedly(follows, RUNS, async () => (await phoneTime(marks)) / DURATION_SECONDS.phone),
    await measureRepeatedly(fromScratch, RUNS, () => phoneTime([marks.length])),
    ...(await serverFigures()),
  ];
}
