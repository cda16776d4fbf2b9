import { Check, Copy, TriangleAlert } from "lucide-react";
import { Fragment, useId, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import type { Database, WriteTopology } from "../../../../data/databases/databaseEntry.ts";
import { DATABASES } from "../../../../data/databases/databases.ts";
import {
  type EquivalentSetting,
  listSettings,
  type NamedSetting,
} from "../../../../data/databases/equivalentSettings.ts";
import { type Preset, presetLabel } from "../../../../data/databases/presets.ts";
import { findMatchingPreset } from "../../../../data/scenarios/databases/presetConfig.ts";
import { hasController } from "../../../../model/protocol/config/clusterTraits.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../../../model/protocol/config/config.ts";
import {
  effectiveReadPolicy,
  minimumInSync,
  replicasToAcknowledge,
  usesRegionalQuorums,
} from "../../../../model/protocol/config/effectiveConfig.ts";
import { mayDegrade, mayDropFollowers } from "../../../../model/protocol/replication/quorumRules.ts";
import { READ_POLICY_LABELS } from "../../../narration/events/commandText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { copyToClipboard } from "../../shared/controls/clipboard.ts";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

const groups: readonly (readonly [WriteTopology, string])[] = [
  ["leader", "One leader"],
  ["anybody", "Any replica accepts writes"],
  ["log", "A shared log"],
];

const TOPOLOGY_BY_KIND: Readonly<Record<ClusterKind, WriteTopology>> = { led: "leader", leaderless: "anybody" };

function describeSettings(cluster: ClusterConfig): string {
  const { mode, replicaCount, readQuorum } = cluster;
  const policy = effectiveReadPolicy(cluster);
  const reads = policy === "quorum" ? `quorum, R = ${readQuorum}` : READ_POLICY_LABELS[policy];
  const replicasText = plural(replicaCount, "replica");
  const region = usesRegionalQuorums(cluster) ? " Only replicas in the local region count." : "";
  const quorumSize = replicasToAcknowledge(cluster);
  const minInSync = minimumInSync(cluster);
  const waits = hasController(cluster)
    ? `the in-sync set: ${quorumSize} of ${replicasText}${minInSync < quorumSize ? `, or as few as ${minInSync} after failures` : ""}`
    : `${quorumSize} of ${replicasText}`;
  const standIns = cluster.standIns === undefined ? "" : " The settings below leave out the stand-ins.";
  return `In ${mode} mode, a write waits for ${waits}. Read policy: ${reads}.${region}${standIns}`;
}

interface DatabaseSettings {
  readonly database: Database;
  readonly rows: readonly NamedSetting[];
}

function describePreset(preset: Preset): string {
  return `This cluster is based on the preset “${preset.title}”. ${presetLabel(preset)}. The simulation differs from the real database:`;
}

function formatSetting({ kind, text }: EquivalentSetting): string {
  return kind === "none" && !text.startsWith("No equivalent") ? `No equivalent. ${text}` : text;
}

function plainText(settings: string, databases: readonly DatabaseSettings[], preset: Preset | undefined): string {
  const parts = databases.map((lines) => {
    const { name, version, traps } = lines.database;
    // Each note has its own line, so that a setting can be copied without it.
    const rows = lines.rows.flatMap(([row, line]) => [`${row}: ${formatSetting(line)}`, line.note]);
    const cautions = traps.map((pitfall) => `Caution: ${pitfall}`);
    return [`${name} (${version})`, ...rows.filter((text) => text !== ""), ...cautions].join("\n");
  });
  const limits = preset === undefined ? [] : [[describePreset(preset), ...preset.differences].join("\n- ")];
  return [settings, ...limits, ...parts].join("\n\n");
}

/** Keeps each flag on one line with its value, because a break after its hyphens would look like a space. */
function SettingCode({ text }: { readonly text: string }) {
  return (
    <code className="small mono">
      {text.split(/ (?=--)/).map((part, index) => (
        <Fragment key={part}>
          {index === 0 ? "" : " "}
          <span className={part.startsWith("--") ? "nowrap" : undefined}>{part}</span>
        </Fragment>
      ))}
    </code>
  );
}

function DatabaseEntry({ lines }: { readonly lines: DatabaseSettings }) {
  const id = useId();
  const { name, version, traps, sources, presets } = lines.database;
  return (
    <section className="divided stack gap-1 one-column" aria-labelledby={id}>
      <h4 className="bold" id={id}>
        {name}
      </h4>
      <dl className="label-grid stack gap-1">
        {lines.rows.map(([row, line]) => (
          <Fragment key={row}>
            <dt className="muted">{row}</dt>
            <dd className="wrap-anywhere">
              {line.kind === "setting" ? <SettingCode text={line.text} /> : formatSetting(line)}
              {line.note === "" ? null : <p className="note">{line.note}</p>}
            </dd>
          </Fragment>
        ))}
      </dl>
      <div className="flex">
        <TriangleAlert className="line-icon muted" size={16} aria-hidden="true" />
        <ul className="bullet-list" aria-label="Caution">
          {traps.map((pitfall) => (
            <li key={pitfall}>{pitfall}</li>
          ))}
        </ul>
      </div>
      {"none" in presets ? <p className="note">{presets.none}</p> : null}
      <details className="note">
        <summary>
          Version {version}, sources<span className="sr-only"> for {name}</span>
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
  const [copiedText, setCopiedText] = useState<string>();
  const [isRefused, setRefused] = useState(false);
  const copy = () =>
    copyToClipboard(text).then(
      () => {
        setCopiedText(text);
        setRefused(false);
      },
      () => setRefused(true),
    );
  const isCopied = copiedText === text;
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
  const config = useViewState((state) => state.config);
  if (config === undefined) return null;
  const { cluster } = config;
  const preset = findMatchingPreset(config);
  const translate = (database: Database) => ({ database, rows: listSettings(database, config) });
  const databases = DATABASES.map(translate);
  const settings = describeSettings(cluster);
  return (
    <DialogFrame title="Equivalent database settings" description={settings} wide>
      <CopyAll text={plainText(settings, databases, preset)} />
      {preset === undefined ? null : (
        <section className="stack gap-3 one-column" aria-label="This cluster">
          <h3 className="large">This cluster</h3>
          <p>{describePreset(preset)}</p>
          <ul className="bullet-list" aria-label="Differences">
            {preset.differences.map((difference) => (
              <li key={difference}>{difference}</li>
            ))}
          </ul>
          <DatabaseEntry lines={translate(preset.database)} />
        </section>
      )}
      {mayDegrade(cluster) ? (
        <p className="note">
          This cluster stops waiting for a replica that does not respond. OpenSearch and Patroni do that only after
          their controller has agreed. The settings shown here wait for every replica.
        </p>
      ) : null}
      {mayDropFollowers(cluster) ? (
        <p className="note">
          This cluster stops waiting for a silent replica without its controller’s consent, as Qdrant does. OpenSearch
          and Patroni wait for that consent.
        </p>
      ) : null}
      {groups.map(([topology, title]) => (
        <section key={topology} className="stack gap-3 one-column" aria-label={title}>
          <h3 className="large">
            {title}
            {topology === TOPOLOGY_BY_KIND[kindOfCluster(cluster)] ? " (like this cluster)" : ""}
          </h3>
          {databases
            .filter(({ database }) => database.writeTopology === topology && database !== preset?.database)
            .map((lines) => (
              <DatabaseEntry key={lines.database.name} lines={lines} />
            ))}
          {topology === "leader" && replicasToAcknowledge(cluster) > 1 && !usesRegionalQuorums(cluster) ? (
            <p className="note">Some databases do not count the leader, so their number is one lower.</p>
          ) : null}
        </section>
      ))}
    </DialogFrame>
  );
}
