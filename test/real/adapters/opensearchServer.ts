// Starts an OpenSearch node that is light enough for several to share one computer.
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { assertDefined } from "../../../src/base/assert.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { includesHost } from "./adapter.ts";
import { findOpenSearchHome } from "./serverVersions.ts";

export const HTTP_PORT = 9200;
const TRANSPORT_PORT = 9300;

/** A small heap and the quick compiler, which halve the time to start. */
const JAVA_OPTIONS = [
  "-Xms512m",
  "-Xmx512m",
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-XX:-UsePerfData",
  "--enable-native-access=ALL-UNNAMED",
  "-Dlog4j2.disable.jmx=true",
  "-Dlog4j.shutdownHookEnabled=false",
  "-Dio.netty.noUnsafe=true",
  "-Djava.locale.providers=SPI,CLDR",
  "-Dopensearch.distribution.type=tar",
  "-Dopensearch.bundled_jdk=false",
];

function listNodeSettings(host: Host, { replicas, controllers, settings }: Layout): object {
  return {
    ...Object.fromEntries(Object.entries(settings).filter(([name]) => name.startsWith("cluster."))),
    "cluster.name": "drill",
    "node.name": host.name,
    "node.roles": [
      ...(includesHost(replicas, host) ? ["data"] : []),
      ...(includesHost(controllers, host) ? ["cluster_manager"] : []),
    ],
    "network.host": host.ip,
    "http.port": HTTP_PORT,
    "transport.port": TRANSPORT_PORT,
    "discovery.seed_hosts": controllers.map(({ ip }) => `${ip}:${TRANSPORT_PORT}`),
  };
}

/**
 * Gives the node a home folder with only the module for the network, and returns its command line. `foundsCluster` is
 * true for the first start of the first cluster manager, and never after a disk loss, which would found a second cluster.
 */
export function prepareNode(host: Host, folder: string, layout: Layout, foundsCluster: boolean): readonly string[] {
  const installed = assertDefined(findOpenSearchHome(), "OpenSearch's folder");
  if (!existsSync(join(folder, "lib"))) {
    for (const part of ["config", "modules/transport-netty4"])
      cpSync(join(installed, part), join(folder, part), { recursive: true });
    for (const part of ["bin", "plugins", "tmp"]) mkdirSync(join(folder, part));
    symlinkSync(join(installed, "lib"), join(folder, "lib"));
  }
  const settings = {
    ...listNodeSettings(host, layout),
    ...(foundsCluster && { "cluster.initial_cluster_manager_nodes": [host.name] }),
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`);
  writeFileSync(join(folder, "config/opensearch.yml"), lines.join(""));
  // The node starts faster without its Java agent, but it still needs the agent's bootstrap classes.
  const agent = readdirSync(join(installed, "agent")).filter((file) => file.includes("bootstrap"));
  return [
    "java",
    ...JAVA_OPTIONS,
    `-Djava.io.tmpdir=${join(folder, "tmp")}`,
    `-Dopensearch.path.home=${folder}`,
    `-Dopensearch.path.conf=${join(folder, "config")}`,
    "-cp",
    [join(installed, "lib/*"), ...agent.map((file) => join(installed, "agent", file))].join(":"),
    "org.opensearch.bootstrap.OpenSearch",
  ];
}
