// Tests RPC timeouts, including while the main thread is blocked.
import { expose, transfer } from "comlink";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { NO_TIMEOUT, RpcConnection, type RpcOptions } from "../../src/host/rpcConnection.ts";
import { type SimulationApi, serveSimulation } from "../../src/host/simulationService.ts";
import { ChannelProvider } from "./channelProvider.ts";

const TIMEOUT_MS = 20;

const TEN_MINUTES = 600_000;

interface RemoteApi {
  ask(): Promise<string>;
}

function createConnection(far: RemoteApi, options: RpcOptions): RpcConnection<RemoteApi> {
  const { port1, port2 } = new MessageChannel();
  expose(far, port2);
  const connection = new RpcConnection<RemoteApi>("the far end", port1, () => port1.close(), options);
  onTestFinished(() => {
    connection.end("closed", "the test is over");
    port2.close();
  });
  return connection;
}

function createDeferred<Value>(): { readonly promise: Promise<Value>; readonly resolve: (value: Value) => void } {
  let resolve: (value: Value) => void = () => undefined;
  const promise = new Promise<Value>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}

function sleep(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

describe("RpcConnection", () => {
  it("times out if the main thread responds but the worker does not", async () => {
    const connection = createConnection({ ask: () => new Promise(() => undefined) }, { timeoutMs: TIMEOUT_MS });
    await expect(connection.call((far) => far.ask())).rejects.toThrow("the far end: no answer came");
    expect(connection.endError?.end).toBe("silent");
  });

  it("does not time out while the main thread is blocked", async () => {
    const page = createDeferred<void>();
    const isAsked = createDeferred<void>();
    const answer = createDeferred<string>();
    const pageRuns = () => {
      isAsked.resolve();
      return page.promise;
    };
    const connection = createConnection({ ask: () => answer.promise }, { timeoutMs: TIMEOUT_MS, pageRuns });
    const call = connection.call((far) => far.ask());
    await isAsked.promise;
    await sleep(5 * TIMEOUT_MS);
    expect(connection.endError).toBeUndefined();
    answer.resolve("here");
    expect(await call).toBe("here");
    page.resolve();
    await sleep(3 * TIMEOUT_MS);
    expect(connection.endError).toBeUndefined();
  });

  it("waits for a long call as long as others are answered", async () => {
    const long = createDeferred<string>();
    let asked = 0;
    const connection = createConnection(
      {
        ask: () => {
          asked += 1;
          return asked === 1 ? long.promise : Promise.resolve("short");
        },
      },
      { timeoutMs: 10 * TIMEOUT_MS },
    );
    const call = connection.call((far) => far.ask());
    for (let turn = 0; turn < 30; turn += 1) {
      await sleep(TIMEOUT_MS);
      expect(await connection.call((far) => far.ask())).toBe("short");
    }
    long.resolve("at last");
    expect(await call).toBe("at last");
  });

  it("never times out with NO_TIMEOUT", async () => {
    const answer = createDeferred<string>();
    const connection = createConnection({ ask: () => answer.promise }, { timeoutMs: NO_TIMEOUT });
    const call = connection.call((far) => far.ask());
    await sleep(3 * TIMEOUT_MS);
    answer.resolve("late");
    expect(await call).toBe("late");
  });
});

describe("the event loop", () => {
  it("survives a blocked main thread while requesting a worker", async () => {
    const [supply, service] = [new MessageChannel(), new MessageChannel()];
    const machines = new ChannelProvider();
    const page = createDeferred<void>();
    const isAsked = createDeferred<void>();
    expose(
      {
        runs: () => page.promise,
        spawn: async (id: Parameters<ChannelProvider["spawn"]>[0]) => {
          isAsked.resolve();
          await page.promise;
          const supplied = await machines.spawn(id);
          return transfer(supplied, [supplied.port]);
        },
        terminate: (worker: number) => machines.terminate(worker),
      },
      supply.port1,
    );
    serveSimulation({ supply: supply.port2, service: service.port2, readyPorts: [], lookahead: true, lastRunId: 0 });
    const loop = new RpcConnection<SimulationApi>("the event loop", service.port1, () => service.port1.close(), {
      timeoutMs: NO_TIMEOUT,
    });
    onTestFinished(() => {
      loop.end("closed", "the test is over");
      for (const { port1, port2 } of [supply, service]) {
        port1.close();
        port2.close();
      }
    });
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const isOpen = loop.call((api) => api.open(defaultInputs(), FIRST_RUN_START_TIME));
    await isAsked.promise;
    await vi.advanceTimersByTimeAsync(TEN_MINUTES);
    vi.useRealTimers();
    page.resolve();
    expect(await isOpen).toBe(true);
    expect((await loop.call((api) => api.pull(0))).runError).toBeUndefined();
  });
});
