// Starts a real cluster in the state in which the scenario begins, and applies the scenario's faults to it.
import { assertDefined, assertNever } from "../../../src/base/assert.ts";
import { formatList } from "../../../src/base/formatText.ts";
import { type Micros, toMillis } from "../../../src/base/units.ts";
import type { Adapter, Items, Role } from "../adapters/adapter.ts";
import { DowntimeMeter } from "./downtimeMeter.ts";
import type { FaultStep, Host, Layout, Restart } from "./layout.ts";
import { Machine } from "./machine.ts";
import { createNetwork, setReachable } from "./network.ts";
import { sleep, WaitError, waitFor } from "./waiting.ts";

const MAX_SETTLING_SECONDS = 90;
const MAX_READING_SECONDS = 30;
/** Time for requests to the former leader to finish, before it is stopped. */
const HANDOVER_GRACE_MS = 500;

type Roles = readonly (readonly [Host, Role])[];

function areAllPeers(roles: Roles): boolean {
  return roles.length > 0 && roles.every(([, role]) => role === "peer");
}

export class RealCluster {
  readonly #layout: Layout;
  readonly #adapter: Adapter;
  readonly #machines: ReadonlyMap<string, Machine>;
  readonly #notes: string[] = [];
  readonly #downtime = new DowntimeMeter();
  readonly #frozen = new Set<string>();
  #restartedAt: number | undefined;

  constructor(layout: Layout, adapter: Adapter, logFolder: string) {
    this.#layout = layout;
    this.#adapter = adapter;
    const hosts = [...layout.replicas, ...layout.controllers];
    this.#machines = new Map(
      hosts.map((host) => [host.name, new Machine(host, adapter.listServices(host), logFolder)]),
    );
  }

  get notes(): readonly string[] {
    const exits = [...this.#machines.values()].flatMap(({ host, exitedAlone }) =>
      [...exitedAlone].map((service) => `${service} on ${host.name} exited by itself.`),
    );
    return [...exits, ...this.#notes];
  }

  get restarts(): readonly Restart[] {
    return this.#downtime.restarts;
  }

  /** The value of `performance.now()` when a server was last restarted. */
  get restartedAt(): number | undefined {
    return this.#restartedAt;
  }

  /** What it means if this machine's server gives no answer. */
  explainSilence({ name }: Host): "down" | "frozen" | "notAnswering" {
    if (!this.#machine(name).isServing) return "down";
    return this.#frozen.has(name) ? "frozen" : "notAnswering";
  }

  #kill(name: string): Promise<void> {
    this.#downtime.noteStop(name);
    return this.#machine(name).kill();
  }

  #restart(name: string): void {
    const machine = this.#machine(name);
    machine.start();
    this.#restartedAt = performance.now();
    void this.#downtime.watchStart(name, () => this.#adapter.readRole(machine.host));
  }

  #machine(name: string): Machine {
    return assertDefined(this.#machines.get(name), `the machine ${name}`);
  }

  /** The roles of the data machines whose server runs. */
  async #readRoles(): Promise<Roles> {
    const serving = this.#layout.replicas.filter(({ name }) => this.#machine(name).isServing);
    // A server that does not answer is still starting or recovering.
    const readRole = (host: Host): Promise<Role> => this.#adapter.readRole(host).catch(() => "busy");
    return Promise.all(serving.map(async (host) => [host, await readRole(host)] as const));
  }

  /** The leader if every other running server follows it, or null if all are peers. */
  async #findSettledLeader(): Promise<Host | null | undefined> {
    const roles = await this.#readRoles();
    if (areAllPeers(roles)) return null;
    const [leader, ...others] = roles.filter(([, role]) => role !== "follower");
    return leader?.[1] === "leader" && others.length === 0 ? leader[0] : undefined;
  }

  #settle(): Promise<Host | null> {
    return waitFor("every server to take its role", MAX_SETTLING_SECONDS, () => this.#findSettledLeader());
  }

  async start(): Promise<void> {
    await createNetwork([...this.#machines.values()].map(({ host }) => host));
    await this.#adapter.bootstrap(
      (host, kind) => this.#machine(host.name).start(kind),
      (host) => this.#machine(host.name).shutDown(),
    );
    const [leader, wanted] = [await this.#settle(), assertDefined(this.#layout.replicas[0], "the first leader")];
    if (leader === null || leader === wanted) return;
    await this.#adapter.handOver?.(leader, wanted);
    await waitFor(`${wanted.name} to lead`, MAX_SETTLING_SECONDS, async () => (await this.#settle()) === wanted);
  }

  /** The faults name their machines, so they would hit the wrong ones after an unplanned election. */
  async hasPlannedRoles(): Promise<boolean> {
    if (this.notes.length > 0) throw new Error(`Before any fault, ${this.notes.join(" ")}`);
    const [leader, hasOtherRoles = true] = await Promise.all([
      this.#findSettledLeader(),
      this.#adapter.hasPlannedRoles?.(),
    ]);
    return hasOtherRoles && (leader === null || leader === this.#layout.replicas[0]);
  }

  async apply(step: FaultStep): Promise<void> {
    const controllers = this.#layout.controllers.map(({ name }) => this.#machine(name));
    switch (step.do) {
      case "kill":
        return this.#kill(step.host);
      case "powerOff":
        // The port goes first, because the kernel would close the connections of a killed process.
        await setReachable(this.#machine(step.host).host, false);
        return this.#kill(step.host);
      case "wipe":
      case "restart":
        if (step.do === "wipe") this.#machine(step.host).wipe();
        await setReachable(this.#machine(step.host).host, true);
        return this.#restart(step.host);
      case "pause":
        this.#frozen.add(step.host);
        return this.#machine(step.host).signalAll("SIGSTOP");
      case "resume":
        this.#frozen.delete(step.host);
        return this.#machine(step.host).signalAll("SIGCONT");
      case "isolate":
        return setReachable(this.#machine(step.host).host, false);
      case "heal":
        for (const host of this.#layout.replicas) await setReachable(host, true);
        return;
      case "crashController":
        await Promise.all(controllers.map((machine) => machine.stop("SIGKILL", "controller")));
        return;
      case "restartController":
        for (const machine of controllers) machine.start("controller");
        return;
      case "restartAll":
        return this.#restartAll(step.downtime);
      default:
        return assertNever(step);
    }
  }

  /** The leader goes last, and hands over first if the database has a command for that. */
  async #restartAll(downtime: Micros): Promise<void> {
    const { replicas } = this.#layout;
    for (const host of [...replicas.slice(1), ...replicas.slice(0, 1)]) {
      const successor = replicas.find((other) => other !== host);
      if ((await this.#settle()) === host && successor !== undefined && this.#adapter.handOver !== undefined) {
        await this.#adapter.handOver(host, successor);
        await sleep(HANDOVER_GRACE_MS);
      }
      this.#downtime.noteStop(host.name);
      await this.#machine(host.name).shutDown();
      await sleep(toMillis(downtime));
      this.#restart(host.name);
    }
    await this.#settle();
  }

  /** Waits for a deposed leader to step down, because it still has the writes that are about to be lost. */
  async awaitFinalRoles(): Promise<void> {
    try {
      await this.#settle();
    } catch (error) {
      if (!(error instanceof WaitError)) throw error;
      const roles = (await this.#readRoles()).map(([{ name }, role]) => `${name} ${role}`);
      this.#notes.push(`The roles did not settle: ${roles.join(", ")}.`);
    }
  }

  /** The items of the leader or, if there is none, of each server that answers. Every peer must answer. */
  readStoredItems(): Promise<readonly Items[]> {
    const patientUntil = performance.now() + (1_000 * MAX_READING_SECONDS) / 2;
    return waitFor("the stored items", MAX_READING_SECONDS, async () => {
      const roles = await this.#readRoles();
      const [leader, rival] = roles.filter(([, role]) => role === "leader").map(([host]) => host);
      if (rival !== undefined) throw new Error(`both ${leader?.name} and ${rival.name} claim to lead`);
      if (leader !== undefined) return [await this.#adapter.readItems(leader)];
      if (areAllPeers(roles)) return Promise.all(roles.map(([host]) => this.#adapter.readItems(host)));
      const reads = await Promise.allSettled(roles.map(([host]) => this.#adapter.readItems(host)));
      const answered = roles.filter((_, at) => reads[at]?.status === "fulfilled").map(([{ name }]) => name);
      if (answered.length === 0) throw new Error("there is no leader, and no server has all the data");
      if (answered.length < roles.length && performance.now() < patientUntil) return false;
      this.#notes.push(
        `No server led the data at the end, so a write counts as kept if ${formatList(answered, "or")} has it.`,
      );
      return reads.flatMap((read) => (read.status === "fulfilled" ? [read.value] : []));
    });
  }
}
