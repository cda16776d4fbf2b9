// A machine is a network namespace, a folder in memory, and the processes of its services.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Service } from "../adapters/adapter.ts";
import type { Host } from "./layout.ts";
import { enter, namespaceFileOf } from "./network.ts";

/** The run is user 0 in its user namespace, which PostgreSQL and OpenSearch refuse. In this one, they are "nobody". */
export const AS_NOBODY: readonly string[] = ["unshare", "--user", "--map-user=65534", "--map-group=65534"];

/** The run's /proc lists only its own processes. Any of them may end while this looks at it. */
function signalIfInside(pid: number, namespace: number, signal: NodeJS.Signals): void {
  try {
    if (statSync(`/proc/${pid}/ns/net`).ino === namespace) process.kill(pid, signal);
  } catch (error) {
    const hasEnded = error instanceof Error && "code" in error && /^(ENOENT|ESRCH|EACCES)$/.test(`${error.code}`);
    if (!hasEnded) throw error;
  }
}

export class Machine {
  readonly host: Host;
  /** The services that ended although nobody stopped them. */
  readonly exitedAlone = new Set<string>();
  readonly #services: readonly Service[];
  readonly #logFolder: string;
  readonly #dataFolder: string;
  readonly #running = new Map<Service, ChildProcess>();

  constructor(host: Host, services: readonly Service[], logFolder: string) {
    this.host = host;
    this.#services = services;
    this.#logFolder = logFolder;
    this.#dataFolder = `/run/data/${host.name}`;
  }

  get isServing(): boolean {
    return [...this.#running.keys()].some(({ kind }) => kind === "server");
  }

  #select(kind: Service["kind"] | undefined): readonly Service[] {
    return this.#services.filter((service) => kind === undefined || service.kind === kind);
  }

  /** Starts the services of this kind, or all of them. */
  start(kind?: Service["kind"]): void {
    for (const service of this.#select(kind).filter((one) => !this.#running.has(one))) {
      const cwd = join(this.#dataFolder, service.name);
      mkdirSync(cwd, { recursive: true });
      const log = openSync(join(this.#logFolder, `${this.host.name}-${service.name}.log`), "a");
      const command = enter(this.host, [...AS_NOBODY, ...service.prepare(cwd)]);
      const env = { PATH: process.env.PATH, LANG: "C.UTF-8", HOME: cwd, HOSTNAME: this.host.name };
      const child = spawn("nsenter", command, { cwd, env, detached: true, stdio: ["ignore", log, log] });
      closeSync(log);
      this.#running.set(service, child);
      child.once("exit", () => {
        if (this.#running.get(service) !== child) return;
        this.#running.delete(service);
        this.exitedAlone.add(service.name);
      });
    }
  }

  /** Stops the services of this kind, or all of them, in the reverse of their starting order. */
  async stop(signal: "SIGKILL" | "SIGTERM", kind?: Service["kind"]): Promise<void> {
    for (const service of this.#select(kind).toReversed()) {
      const child = this.#running.get(service);
      if (child === undefined) continue;
      this.#running.delete(service);
      child.kill(signal);
      await once(child, "exit");
    }
  }

  /** Reaches every process, including those that a service has detached. The second pass catches new children. */
  signalAll(signal: NodeJS.Signals): void {
    const namespace = statSync(namespaceFileOf(this.host)).ino;
    for (let pass = 0; pass < 2; pass += 1)
      for (const pid of readdirSync("/proc").map(Number).filter(Number.isInteger))
        signalIfInside(pid, namespace, signal);
  }

  async kill(): Promise<void> {
    const exits = [...this.#running.values()].map((child) => once(child, "exit"));
    this.#running.clear();
    // No process gets the chance to react to the death of another.
    this.signalAll("SIGSTOP");
    this.signalAll("SIGKILL");
    await Promise.all(exits);
  }

  /** Like a reboot, this kills what the services leave behind. Patroni can start PostgreSQL while it exits. */
  async shutDown(): Promise<void> {
    await this.stop("SIGTERM");
    await this.kill();
  }

  wipe(): void {
    rmSync(this.#dataFolder, { recursive: true });
  }
}
