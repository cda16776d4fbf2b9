import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { checkServers } from "../command/checkSystem.ts";
import { findJars, findJava, readCassandraVersions } from "./cassandraInstallation.ts";

const [SERVER, AGENT, LIBRARY] = ["cassandra-all-5.0.9.jar", "jamm-0.4.0.jar", "guava-32.0.1-jre.jar"];
const JARS = [SERVER, AGENT, LIBRARY];

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "replicascope-cassandra-"));
  vi.stubEnv("PATH", ["bin", "later"].map((name) => join(folder, name)).join(delimiter));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function installJars(listed: readonly string[], stored = listed) {
  mkdirSync(join(folder, "share/cassandra/lib"), { recursive: true });
  writeFileSync(join(folder, "share/cassandra/jars.txt"), `${listed.join("\n")}\n`);
  for (const name of stored) writeFileSync(join(folder, "share/cassandra/lib", name), "");
}

function installJava(place: string, version: string, status = 0) {
  const file = join(folder, place, "java");
  mkdirSync(join(folder, place));
  writeFileSync(file, `#!/bin/sh\necho 'openjdk version "${version}"' >&2\nexit ${status}\n`, { mode: 0o755 });
  return file;
}

describe("Cassandra's jars", () => {
  it("are found beside a folder of the PATH", () => {
    installJars(JARS);
    const locate = (name: string) => join(folder, "share/cassandra/lib", name);
    expect(findJars()).toEqual({ version: "5.0.9", files: JARS.map(locate), agent: locate(AGENT) });
  });

  it("come from the install script", () => {
    expect(() => checkServers({ readVersions: readCassandraVersions })).toThrow(
      /Cannot find Cassandra on the PATH.*install-servers\.sh/,
    );
  });

  it.each([
    [JARS, [SERVER, AGENT], LIBRARY],
    [JARS, [], `${SERVER} and 2 more`],
    [[AGENT], [AGENT], "the jar cassandra-all"],
    [[SERVER], [SERVER], "the jar jamm"],
  ])("must be complete: %j, of which %j exist", (listed, stored, missing) => {
    installJars(listed, stored);
    expect(findJars).toThrow(`lacks ${missing}. Run test/real/install-servers.sh again.`);
  });
});

// These stand-ins are shell scripts.
describe.runIf(process.platform !== "win32")("Cassandra's Java", () => {
  it.each(["11.0.27", "17", "17.0.15"])("may be version %s, behind a newer Java on the PATH", (version) => {
    installJars(JARS);
    installJava("bin", "25.0.2-internal");
    installJava("later", version);
    expect(readCassandraVersions()).toEqual({ Cassandra: "5.0.9", Java: version });
  });

  it("is reported as missing, with the package to install", () => {
    expect(() => findJava([join(folder, "java")])).toThrow(
      "needs Java 11 or 17, but there is no java on the PATH. Install Debian's openjdk-17-jre-headless",
    );
  });

  it("is reported with what is wrong with each candidate", () => {
    const files = [installJava("old", "1.8.0_452"), installJava("new", "21.0.7"), installJava("broken", "17", 1)];
    expect(() => findJava(files)).toThrow(
      /old.java is Java 1\.8\.0, .*new.java is Java 21\.0\.7.* and .*broken.java does not run\. Install .*openjdk-17/,
    );
  });
});
