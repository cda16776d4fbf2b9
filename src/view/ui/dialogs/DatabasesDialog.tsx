import { Check, Copy, TriangleAlert } from "lucide-react";
import { Fragment, useId, useState } from "react";
import { DATABASES, type DatabaseLines, linesFor, type SettingLine } from "../../../data/databases/inDatabases.ts";
import type { WhoWrites } from "../../../data/databases/wording.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../../model/protocol/config.ts";
import { countsOwnRegion, policyInForce, requiredCopies } from "../../../model/protocol/inForce.ts";
import { POLICY_NAMES } from "../../store/commandWords.ts";
import { plural } from "../../store/format.ts";
import { useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { copyToClipboard } from "../controls/clipboard.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";

const groups: readonly (readonly [WhoWrites, string])[] = [
  ["leader", "One leader"],
  ["anybody", "Any replica takes writes"],
  ["log", "A shared log"],
];

const WHO_WRITES: Readonly<Record<ClusterKind, WhoWrites>> = { led: "leader", leaderless: "anybody" };

function settingsWords(cluster: ClusterConfig): string {
  const { mode, replicaCount, readQuorum } = cluster;
  const policy = policyInForce(cluster);
  const reads = policy === "quorum" ? `quorum, R = ${readQuorum}` : POLICY_NAMES[policy];
  const copies = plural(replicaCount, "copy", "copies");
  const region = countsOwnRegion(cluster) ? " Only copies in the own region count." : "";
  return `Now: ${mode}, a write waits for ${requiredCopies(cluster)} of ${copies}. Reads and searches: ${reads}.${region}`;
}

type NamedLine = readonly [name: string, line: SettingLine];

function namedLines({ write, disk, read, regions, elections }: DatabaseLines): readonly NamedLine[] {
  return [
    ["Write", write],
    ...(disk === undefined ? [] : [["On disk", disk] as const]),
    ["Read", read],
    ...(regions === undefined ? [] : [["Regions", regions] as const]),
    ...(elections === undefined ? [] : [["Elections", elections] as const]),
  ];
}

function wordsOf({ kind, text }: SettingLine): string {
  return kind === "none" ? `No match. ${text}` : text;
}

function plainText(settings: string, all: readonly DatabaseLines[]): string {
  const parts = all.map((lines) => {
    const { name, version, traps } = lines.database;
    // Each note has its own line, so that a setting can be copied without it.
    const rows = namedLines(lines).flatMap(([row, line]) => [`${row}: ${wordsOf(line)}`, line.note]);
    const careful = traps.map((trap) => `Careful: ${trap}`);
    return [`${name} (${version})`, ...rows.filter((text) => text !== ""), ...careful].join("\n");
  });
  return [settings, ...parts].join("\n\n");
}

/** A setting as it is typed. A flag stays on one line with its value: a break behind its hyphens would read as a blank. */
function Typed({ text }: { readonly text: string }) {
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

function DatabaseEntry({ lines }: { readonly lines: DatabaseLines }) {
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
              {line.kind === "setting" ? <Typed text={line.text} /> : wordsOf(line)}
              {line.note === "" ? null : <p className="note">{line.note}</p>}
            </dd>
          </Fragment>
        ))}
      </dl>
      <div className="line">
        <TriangleAlert className="sign quiet" size={16} aria-hidden="true" />
        <ul className="points" aria-label="Careful">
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
        {isRefused ? "The browser does not allow copying here: select the text instead." : isCopied ? "Copied" : ""}
      </span>
    </div>
  );
}

/** Translates the present settings into those of real databases, with common misunderstandings. */
export default function DatabasesDialog() {
  const cluster = useView((state) => state.config?.cluster);
  if (cluster === undefined) return null;
  const all = DATABASES.map((database) => linesFor(database, cluster));
  const settings = settingsWords(cluster);
  return (
    <DialogFrame title="These settings in your database" description={settings} wide>
      <CopyAll text={plainText(settings, all)} />
      {cluster.mode === "synchronous" && cluster.synchronousDegrades ? (
        <p className="note">
          “Synchronous degrades” is on: while a replica is silent, fewer copies are enough. Elasticsearch does so by
          itself; the settings of the others ask for all copies.
        </p>
      ) : null}
      {groups.map(([whoWrites, title]) => (
        <section key={whoWrites} className="rows gap-3 one-column" aria-label={title}>
          <h3 className="large">
            {title}
            {whoWrites === WHO_WRITES[kindOfCluster(cluster)] ? ", as here" : ""}
          </h3>
          {all
            .filter(({ database }) => database.whoWrites === whoWrites)
            .map((lines) => (
              <DatabaseEntry key={lines.database.name} lines={lines} />
            ))}
          {whoWrites === "leader" && requiredCopies(cluster) > 1 && !countsOwnRegion(cluster) ? (
            <p className="note">Where a number is one less than here, the leader’s own copy is the other one.</p>
          ) : null}
        </section>
      ))}
    </DialogFrame>
  );
}
