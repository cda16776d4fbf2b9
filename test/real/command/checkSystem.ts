// Says in one message what this computer lacks for a real run.
import { spawnSync } from "node:child_process";
import { formatList } from "../../../src/base/formatText.ts";
import { InputError } from "../../../src/cli/exit.ts";
import type { RealDatabase } from "../adapters/realDatabases.ts";
import { NAMESPACE_FLAGS } from "../rig/launchTrial.ts";
import { AS_NOBODY } from "../rig/machine.ts";
import { findProgram, searchPath } from "../rig/programs.ts";

const INSTALL_ADVICE =
  "Run test/real/install-servers.sh, which installs only what is missing, and then the export line that it prints.";
const TOOLS = ["unshare", "nsenter", "mount", "ip", "bridge"];

/** Does once what every run does. */
const PROBE = `mount -n -t tmpfs rig /run; ip link add br0 type bridge; ip link add v0 type veth peer name v1; ${AS_NOBODY.join(" ")} true`;

export function checkNamespaces(platform: NodeJS.Platform = process.platform): void {
  if (platform !== "linux")
    throw new InputError(
      `Real runs need Linux namespaces, but this system is ${platform}. Use a Linux machine or virtual machine.`,
    );
  const missing = TOOLS.filter((tool) => findProgram(tool) === undefined);
  if (missing.length > 0) throw new InputError(`Cannot find ${formatList(missing)} on the PATH. ${INSTALL_ADVICE}`);
  const probe = spawnSync("unshare", [...NAMESPACE_FLAGS, "sh", "-ec", PROBE], {
    env: { PATH: searchPath() },
    encoding: "utf8",
  });
  if (probe.status !== 0)
    throw new InputError(
      `This system does not allow the namespaces that a real run needs (${probe.error?.message ?? probe.stderr.trim()}). Ask its administrator to allow unprivileged user namespaces, or use a virtual machine.`,
    );
}

/** The version of each server. */
export function checkServers({
  readVersions,
  releases,
}: Pick<RealDatabase, "readVersions" | "releases">): Readonly<Record<string, string>> {
  const versions = Object.entries(readVersions());
  const missing = versions.filter(([, version]) => version === undefined).map(([name]) => name);
  const advice =
    releases === undefined ? INSTALL_ADVICE : `Download the server from ${releases} and add its folder to the PATH.`;
  if (missing.length > 0) throw new InputError(`Cannot find ${formatList(missing)} on the PATH. ${advice}`);
  return Object.fromEntries(versions.flatMap(([name, version]) => (version === undefined ? [] : [[name, version]])));
}
