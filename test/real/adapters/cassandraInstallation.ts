// Finds the jars that the install script has downloaded for Cassandra, and a Java that can run them.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { formatList } from "../../../src/base/formatText.ts";
import { InputError } from "../../../src/cli/exit.ts";
import { listPrograms, searchPath } from "../rig/programs.ts";

const JAR_LIST = "jars.txt";
const SERVER_JAR = /^cassandra-all-(\d+\.\d+\.\d+)\.jar$/;
const AGENT_JAR = /^jamm-.*\.jar$/;
const SUPPORTED_JAVA = /^(11|17)(\.|$)/;
/** Where Debian installs Java 17, which need not be the system's default. */
const DEBIAN_JAVA = `/usr/lib/jvm/java-17-openjdk-${process.arch === "x64" ? "amd64" : process.arch}/bin/java`;

export interface Jars {
  readonly version: string;
  readonly files: readonly string[];
  /** The Java agent with which Cassandra measures its objects. */
  readonly agent: string;
}

export interface Java {
  readonly file: string;
  readonly version: string;
}

/** Looks beside each folder of the PATH. Undefined if Cassandra is not installed, and throws if only a part is. */
export function findJars(): Jars | undefined {
  const home = searchPath()
    .split(delimiter)
    .map((folder) => resolve(folder, "../share/cassandra"))
    .find((folder) => existsSync(join(folder, JAR_LIST)));
  if (home === undefined) return undefined;
  const locate = (name: string): string => join(home, "lib", name);
  const refuse = (missing: string): InputError =>
    new InputError(`${join(home, "lib")} lacks ${missing}. Run test/real/install-servers.sh again.`);
  const names = readFileSync(join(home, JAR_LIST), "utf8").match(/\S+/g) ?? [];
  const [missing, ...others] = names.filter((name) => !existsSync(locate(name)));
  if (missing !== undefined) throw refuse(others.length === 0 ? missing : `${missing} and ${others.length} more`);
  const [version] = names.flatMap((name) => name.match(SERVER_JAR)?.[1] ?? []);
  const agent = names.find((name) => AGENT_JAR.test(name));
  if (version === undefined) throw refuse("the jar cassandra-all");
  if (agent === undefined) throw refuse("the jar jamm");
  return { version, files: names.map(locate), agent: locate(agent) };
}

/** Java 8 knows only the flag with one dash, which prints to the error stream. */
function readJavaVersion(file: string): string | undefined {
  const { status, stderr } = spawnSync(file, ["-version"], { encoding: "utf8" });
  return status === 0 ? stderr.match(/version "([\d.]+)/)?.[1] : undefined;
}

/** The first suitable Java. The first on the PATH is usually OpenSearch's, which is too new. */
export function findJava(candidates: readonly string[] = [...listPrograms("java"), DEBIAN_JAVA]): Java {
  const unsuitable: string[] = [];
  for (const file of new Set(candidates.filter((candidate) => existsSync(candidate)))) {
    const version = readJavaVersion(file);
    if (version !== undefined && SUPPORTED_JAVA.test(version)) return { file, version };
    unsuitable.push(version === undefined ? `${file} does not run` : `${file} is Java ${version}`);
  }
  const found = unsuitable.length === 0 ? "there is no java on the PATH" : formatList(unsuitable);
  throw new InputError(
    `Cassandra needs Java 11 or 17, but ${found}. Install Debian's openjdk-17-jre-headless, as test/real/install-servers.sh does, or add another Java 17 to the end of the PATH.`,
  );
}

/** The install script provides both, so a missing Cassandra is reported first. */
export function readCassandraVersions(): Readonly<Record<string, string | undefined>> {
  const jars = findJars();
  return { Cassandra: jars?.version, ...(jars && { Java: findJava().version }) };
}
