import { Check, Copy, TriangleAlert } from "lucide-react";
import { Fragment, useId, useState } from "react";
import type { WriteTopology } from "../../../data/databases/databaseEntry.ts";
import {
  DATABASES,
  type DatabaseSettings,
  type EquivalentSetting,
  translateSettings,
} from "../../../data/databases/equivalentSettings.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../../model/protocol/config.ts";
import {
  effectiveReadPolicy,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../../model/protocol/effectiveConfig.ts";
import { mayDegrade } from "../../../model/protocol/quorumRules.ts";
import { READ_POLICY_LABELS } from "../../narration/commandText.ts";
import { plural } from "../../store/format.ts";
import { Button } from "../controls/Button.tsx";
import { copyToClipboard } from "../controls/clipboard.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { useView } from "../hooks/appContext.ts";

const groups: readonly (readonly [WriteTopology, string])[] = [
  ["leader", "One leader"],
  ["anybody", "Any replica accepts writes"],
  ["log", "A shared log"],
];

const WHO_WRITES: Readonly<Record<ClusterKind, WriteTopology>> = { led: "leader", leaderless: "anybody" };

function describeSettings(cluster: ClusterConfig): string {
  const { mode, replicaCount, readQuorum } = cluster;
  const policy = effectiveReadPolicy(cluster);
  const reads = policy === "quorum" ? `quorum, R = ${readQuorum}` : READ_POLICY_LABELS[policy];
  const copies = plural(replicaCount, "replica");
  const region = usesRegionalQuorums(cluster) ? " Only replicas in the local region count." : "";
  return `In ${mode} mode, a write waits for ${replicasToAcknowledge(cluster)} of ${copies}. Read policy: ${reads}.${region}`;
}

type NamedLine = readonly [name: string, line: EquivalentSetting];

function namedLines({ write, disk, read, regions, elections }: DatabaseSettings): readonly NamedLine[] {
  return [
    ["Write", write],
    ...(disk === undefined ? [] : [["On disk", disk] as const]),
    ["Read", read],
    ...(regions === undefined ? [] : [["Regions", regions] as const]),
    ...(elections === undefined ? [] : [["Elections", elections] as const]),
  ];
}

function formatSetting({ kind, text }: EquivalentSetting): string {
  return kind === "none" ? `No equivalent. ${text}` : text;
}

function plainText(settings: string, all: readonly DatabaseSettings[]): string {
  const parts = all.map((lines) => {
    const { name, version, traps } = lines.database;
    // Each note has its own line, so that a setting can be copied without it.
    const rows = namedLines(lines).flatMap(([row, line]) => [`${row}: ${formatSetting(line)}`, line.note]);
    const careful = traps.map((trap) => `Caution: ${trap}`);
    return [`${name} (${version})`, ...rows.filter((text) => text !== ""), ...careful].join("\n");
  });
  return [settings, ...parts].join("\n\n");
}

/** Keeps each flag on one line with its value, because a break after its hyphens would look like a space. */
function SettingCode({ text }: { readonly text: string }) {
  return (
    <code className="small mono">
      {text.split(/ (?=--)/).map((part, at) => (
        <Fragment key={part}>
          {at === 0 ? "" : " "}
          <span className={part.startsWith("--") ? "unbroken" : undefined}>{part}</span>
        </Fragment>
      ))}
    </code>
  );
}

function DatabaseEntry({ lines }: { readonly lines: DatabaseSettings }) {
  const id = useId();
  const { name, version, traps, sources } = lines.database;
  return (
    <section className="part rows gap-1 one-column" aria-labelledby={id}>
      <h4 className="bold" id={id}>
        {name}
      </h4>
      <dl className="pairs rows gap-1">
        {namedLines(lines).map(([row, line]) => (
          <Fragment key={row}>
            <dt className="quiet">{row}</dt>
            <dd className="breaks">
              {line.kind === "setting" ? <SettingCode text={line.text} /> : formatSetting(line)}
              {line.note === "" ? null : <p className="note">{line.note}</p>}
            </dd>
          </Fragment>
        ))}
      </dl>
      <div className="line">
        <TriangleAlert className="sign quiet" size={16} aria-hidden="true" />
        <ul className="points" aria-label="Caution">
          {traps.map((trap) => (
            <li key={trap}>{trap}</li>
          ))}
        </ul>
      </div>
      <details className="note">
        <summary>
          Version {version}, sources<span className="only-read"> for {name}</span>
        </summary>
        <ul>
          {sources.map(({ title, url }) => (
            <li key={url}>
              <a href={url} target="_blank" rel="noreferrer">
                {title}
              </a>
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}

function CopyAll({ text }: { readonly text: string }) {
  // The text that was copied last. After a change of the settings, the text to copy differs from it.
  const [copied, setCopied] = useState<string>();
  const [isRefused, setRefused] = useState(false);
  const copy = () =>
    copyToClipboard(text).then(
      () => {
        setCopied(text);
        setRefused(false);
      },
      () => setRefused(true),
    );
  const isCopied = copied === text;
  return (
    <div className="buttons">
      <Button onClick={() => void copy()}>
        {isCopied ? <Check size={16} aria-hidden="true" /> : <Copy size={16} aria-hidden="true" />}
        Copy all as text
      </Button>
      <span className="note" role="status">
        {isRefused ? "The browser blocked copying. Select the text instead." : isCopied ? "Copied" : ""}
      </span>
    </div>
  );
}

/** Shows the equivalents of the current settings in real databases, and their common pitfalls. */
export default function DatabasesDialog() {
  const cluster = useView((state) => state.config?.cluster);
  if (cluster === undefined) return null;
  const all = DATABASES.map((database) => translateSettings(database, cluster));
  const settings = describeSettings(cluster);
  return (
    <DialogFrame title="Equivalent database settings" description={settings} wide>
      <CopyAll text={plainText(settings, all)} />
      {mayDegrade(cluster) ? (
        <p className="note">
          This cluster stops waiting for a replica that does not respond. Elasticsearch does that automatically. The
          settings shown for the other databases wait for every replica.
        </p>
      ) : null}
      {groups.map(([whoWrites, title]) => (
        <section key={whoWrites} className="rows gap-3 one-column" aria-label={title}>
          <h3 className="large">
            {title}
            {whoWrites === WHO_WRITES[kindOfCluster(cluster)] ? " (like this cluster)" : ""}
          </h3>
          {all
            .filter(({ database }) => database.whoWrites === whoWrites)
            .map((lines) => (
              <DatabaseEntry key={lines.database.name} lines={lines} />
            ))}
          {whoWrites === "leader" && replicasToAcknowledge(cluster) > 1 && !usesRegionalQuorums(cluster) ? (
            <p className="note">Some databases do not count the leader, so their number is one lower.</p>
          ) : null}
        </section>
      ))}
    </DialogFrame>
  );
}
