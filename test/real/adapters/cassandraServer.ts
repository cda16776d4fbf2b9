// Starts a Cassandra node that is light enough for several to share one computer. Without a JMX port, JMX stays off.
import { writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Host, Layout } from "../rig/layout.ts";
import type { Jars, Java } from "./cassandraInstallation.ts";
import { chooseToken } from "./cassandraRing.ts";

export const CQL_PORT = 9042;
/** The name that SimpleSnitch gives to its only data centre. */
export const DATA_CENTRE = "datacenter1";
/** The greatest LIMIT of a vector search. A probe must get every item, and the default is 1,000. */
export const MAX_HITS = 10_000;

/** The packages whose private members Cassandra uses. */
const OPENED_PACKAGES = [
  ...["io", "nio", "math", "net", "util", "util.concurrent", "util.concurrent.atomic"].map((name) => `java.${name}`),
  ...["java.lang", "java.lang.ref", "java.lang.reflect", "java.lang.module", "sun.nio.ch"],
  ...["misc", "ref", "loader", "reflect", "math", "module"].map((name) => `jdk.internal.${name}`),
];

/** A small heap and the quick compiler, which shorten the start. */
const JAVA_OPTIONS = [
  "-Xmx768m",
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-XX:-UsePerfData",
  ...OPENED_PACKAGES.map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`),
  "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED",
  "-Djava.net.preferIPv4Stack=true",
  "-Dcassandra-foreground=yes",
  `-Dcassandra.sai.vector_search.max_top_k=${MAX_HITS}`,
];

const LOG_CONFIG = `<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSX", UTC} %level %msg%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
`;

/** The contents of cassandra.yaml. Every timeout keeps its default. */
export function listNodeSettings(host: Host, { replicas, settings }: Pick<Layout, "replicas" | "settings">): object {
  const seeds = replicas.map(({ ip }) => ip).join();
  return {
    cluster_name: "drill",
    partitioner: "org.apache.cassandra.dht.Murmur3Partitioner",
    endpoint_snitch: "SimpleSnitch",
    num_tokens: 1,
    initial_token: `${chooseToken(host, replicas)}`,
    // Seeds do not stream when they first join, so all nodes can start at once.
    seed_provider: [{ class_name: "org.apache.cassandra.locator.SimpleSeedProvider", parameters: [{ seeds }] }],
    listen_address: host.ip,
    rpc_address: host.ip,
    native_transport_port: CQL_PORT,
    commitlog_sync: "periodic",
    commitlog_sync_period: "10000ms",
    hinted_handoff_enabled: settings.hinted_handoff_enabled,
    // With more writers than cores, the vector index can fail while a killed node replays its commit log.
    concurrent_writes: 2,
  };
}

/** Writes the node's configuration, and returns its command line. */
export function prepareNode(host: Host, folder: string, layout: Layout, java: Java, jars: Jars): readonly string[] {
  const write = (name: string, content: string): string => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  // JSON is valid YAML.
  const config = write("cassandra.yaml", JSON.stringify(listNodeSettings(host, layout), null, 2));
  // Java looks up the computer's own name, and a run has no name server.
  const hosts = write("hosts", `${host.ip} ${host.name} ${hostname()}\n127.0.0.1 localhost\n`);
  return [
    java.file,
    ...JAVA_OPTIONS,
    `-javaagent:${jars.agent}`,
    `-Djdk.net.hosts.file=${hosts}`,
    `-Dlogback.configurationFile=${write("logback.xml", LOG_CONFIG)}`,
    `-Djava.io.tmpdir=${folder}`,
    `-Djna.tmpdir=${folder}`,
    `-Dcassandra.config=${pathToFileURL(config)}`,
    `-Dcassandra.storagedir=${folder}`,
    "-cp",
    jars.files.join(delimiter),
    "org.apache.cassandra.service.CassandraDaemon",
  ];
}
