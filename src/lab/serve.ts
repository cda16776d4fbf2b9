/** The command `replicascope` without a further word: serves the built page here and opens it in the browser. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Server } from "node:http";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { ClassServer, newSecret } from "./class/classServer.ts";
import { reportProblem } from "./ending.ts";
import { helpText, type Options, readArguments } from "./help.ts";
import { pageFiles, pageServer } from "./pageServer.ts";

/** Programs that open a web address, by Node's name of the system. All other systems use `xdg-open`, as Linux does. */
const PROGRAMS: Readonly<Record<string, readonly [string, ...string[]]>> = {
  darwin: ["open"],
  win32: ["cmd", "/c", "start", '""'],
};

/** Opens `address` in the browser. If that is impossible, `failed` is called with the reason. */
function openBrowser(address: string, failed: (why: string) => void): void {
  const [program, ...first] = PROGRAMS[process.platform] ?? ["xdg-open"];
  const child = spawn(program, [...first, address], {
    stdio: "ignore",
    detached: true,
    windowsVerbatimArguments: true,
  });
  child.once("error", (error) => failed(error.message));
  child.once("exit", (code) => {
    if (code !== 0 && code !== null) failed(`${program} ended with ${code}`);
  });
  child.unref();
}

/** The port stays the same, because browsers keep saved runs separately for each port. */
const PORT = 4700;

/** Folder inside the built page that has the phones' page. Only a room serves it. */
const PHONE_FOLDER = "node/phone";

const THIS_COMPUTER = "127.0.0.1";
const EVERYWHERE = "0.0.0.0";

const OPTIONS = {
  share: { about: "let others in the local network open the page, and open a room for the phones of a class" },
  port: { value: "N", about: `listen on this port, or fail; without it on ${PORT}, or on any if that is taken` },
  "no-open": { about: "open no browser" },
} satisfies Options;

export const SERVE_HELP = helpText({
  usage: "npx --no -- replicascope [options] | npx --no -- replicascope <command> [options]",
  about: `Serves the page on http://${THIS_COMPUTER}:${PORT}/ and opens it, until Ctrl+C.`,
  groups: [{ heading: "Options", options: OPTIONS }],
  more: "Exit code: 2 bad input. More: docs/hosting.md, docs/class.md, docs/command-line.md.",
});

function isTaken(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "EADDRINUSE";
}

/** Listens on `asked`; without it on {@link PORT}, or on any free port if that is taken. Returns the port. */
async function listen(server: Server, host: string, asked: number | undefined): Promise<number> {
  try {
    await once(server.listen(asked ?? PORT, host), "listening");
  } catch (error) {
    if (!isTaken(error) || asked !== undefined) throw error;
    await once(server.listen(0, host), "listening");
  }
  const bound = server.address();
  if (bound === null || typeof bound === "string") throw new Error("The server has no port.");
  return bound.port;
}

/** The addresses of the page in the networks of this computer. */
function addressesHere(port: number): readonly string[] {
  return Object.values(networkInterfaces())
    .flatMap((found = []) => found)
    .filter(({ family, internal }) => family === "IPv4" && !internal)
    .map(({ address }) => `http://${address}:${port}/`);
}

function phoneAddresses(port: number): readonly string[] {
  return addressesHere(port).map((address) => `${address}v`);
}

function tellOthers(port: number): void {
  const addresses = addressesHere(port);
  if (addresses.length === 0) console.error("This computer is in no network: others cannot open the page.");
  else {
    console.log(`For others in this network: ${addresses.join(" or ")}`);
    console.log(`For the phones of the class: ${phoneAddresses(port).join(" or ")}`);
  }
}

/** Serves the page in `folder` and returns the exit code. After code 0 the server runs until the process is stopped. */
export async function serve(args: readonly string[], folder: string): Promise<number> {
  const { values: asked } = readArguments(args, OPTIONS, {
    advice: ". There are --share, --port, --no-open and --help.",
  });
  const askedPort = asked.port === undefined ? undefined : Number(asked.port);
  if (askedPort !== undefined && !(/^\d+$/.test(asked.port ?? "") && askedPort <= 65_535)) {
    return reportProblem(`--port ${asked.port}: a port is a whole number up to 65535, and 0 takes any free one.`);
  }
  const files = pageFiles(folder);
  if (!files.has("/index.html")) {
    return reportProblem(`There is no page in ${folder}: "npm run build" makes it.`);
  }
  const key = asked.share ? newSecret() : undefined;
  const addresses = (): readonly string[] => phoneAddresses(port);
  const server =
    key === undefined
      ? pageServer(files)
      : pageServer(
          new Map([...files, ...pageFiles(join(folder, PHONE_FOLDER))]),
          new ClassServer({ key, addresses, now: () => performance.now() }),
        );
  const port: number = await listen(server, asked.share ? EVERYWHERE : THIS_COMPUTER, askedPort);
  if (askedPort === undefined && port !== PORT) {
    console.error(
      `Port ${PORT} is taken, perhaps by another Replicascope. Runs that were saved there are not in the page at this address.`,
    );
  }
  const address = `http://${THIS_COMPUTER}:${port}/`;
  console.log(`Replicascope: ${address} (Ctrl+C ends it)`);
  const forLecturer = key === undefined ? address : `${address}#lead=${key}`;
  if (key !== undefined) {
    tellOthers(port);
    console.log(`For the lecturer alone, with the key of the room: ${forLecturer}`);
  }
  if (!asked["no-open"]) {
    openBrowser(forLecturer, (why) => console.error(`No browser was opened (${why}): open the address above in one.`));
  }
  return 0;
}
