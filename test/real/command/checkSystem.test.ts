import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { readProgramVersion } from "../adapters/serverVersions.ts";
import { checkNamespaces, checkServers } from "./checkSystem.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "replicascope-path-"));
  vi.stubEnv("PATH", folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function install(name: string, script = "") {
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

describe("the check of the system", () => {
  it("refuses another operating system", () => {
    expect(() => checkNamespaces("darwin")).toThrow("need Linux namespaces, but this system is darwin");
  });

  it("points to the vendor for a server that the script does not install", () => {
    const database = { readVersions: () => ({ Qdrant: undefined }), releases: "https://example.org/releases" };
    expect(() => checkServers(database)).toThrow("on the PATH. Download the server from https://example.org/releases ");
  });

  it("names all missing servers, and the script that installs them", () => {
    const readVersions = () => ({ Patroni: undefined, etcd: "3.4.16", pgvector: undefined });
    expect(() => checkServers({ readVersions })).toThrow(
      /Cannot find Patroni and pgvector on the PATH.*install-servers\.sh/,
    );
  });
});

// These stand-ins are shell scripts.
describe.runIf(process.platform !== "win32")("programs on the PATH", () => {
  it("give their version", () => {
    install("drill-server", 'echo "Server v=8.8.0 bits=64"');
    expect(["drill-server", "no-such-server"].map((name) => readProgramVersion(name))).toEqual(["8.8.0", undefined]);
  });

  it("are not called missing if they are broken", () => {
    install("drill-server", 'echo "no module named yaml" >&2; exit 1');
    expect(() => readProgramVersion("drill-server")).toThrow(/--version failed.*no module named yaml/);
  });

  it("may forbid namespaces", () => {
    for (const tool of ["nsenter", "mount", "ip", "bridge"]) install(tool);
    install("unshare", 'echo "unshare failed: Operation not permitted" >&2; exit 1');
    expect(() => checkNamespaces("linux")).toThrow(
      /does not allow the namespaces.*Operation not permitted.*administrator/,
    );
  });
});
