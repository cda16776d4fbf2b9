/** Lists the released links, and replays them to what a user would see of each branch. */
import { runScenario } from "../../src/cli/headless.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import type { LinkResult, RunContent } from "../../src/data/link/runContent.ts";
import { liveLeader } from "../../src/model/cluster/world.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { RunInputs, RunMoment } from "../../src/model/protocol/session.ts";
import links from "./links.json" with { type: "json" };
import model7 from "./model-7.json" with { type: "json" };
import model9 from "./model-9.json" with { type: "json" };
import model10 from "./model-10.json" with { type: "json" };
import model11 from "./model-11.json" with { type: "json" };
import model12 from "./model-12.json" with { type: "json" };
import releaseLinks from "./release-links.json" with { type: "json" };

/** `source` is a release or a fixture's file, and is the section of `renewed.json` that may name the run. */
export interface StoredRun {
  readonly source: string;
  readonly name: string;
  readonly link: string;
  /** The same run as an exported file. */
  readonly file?: string;
}

export const STORED_RUNS: readonly StoredRun[] = [
  ...releaseLinks.map(({ release, ...run }) => ({ source: release, ...run })),
  ...links.map(({ does, link }) => ({ source: "links.json", name: does, link: link.replace("/#", "") })),
  ...model7.map(({ has, link, file }) => ({ source: "model-7.json", name: has, link, file })),
  ...Object.entries({ 9: model9, 10: model10, 11: model11, 12: model12 }).flatMap(([model, runs]) =>
    runs.map(({ name, link, file }) => ({ source: `model-${model}.json`, name, link, file })),
  ),
];

export function contentOf(result: LinkResult): RunContent {
  if (!result.ok) throw new Error(result.problem);
  return result.content;
}

export interface Outcome {
  readonly branch: string;
  readonly runHash: string;
  readonly lost: number;
  readonly violated: readonly string[];
  /** The leader of each shard, or 0. */
  readonly leaders: readonly number[];
}

function replayBranch(branch: string, inputs: RunInputs, moment: RunMoment): Outcome {
  const { at, eventCount: events, hash } = moment;
  const commands = inputs.commands.filter((command) => command.at <= at);
  const view = { at, speed: 1 };
  const { report } = runScenario({
    ...inputs,
    title: "",
    about: "",
    expect: [],
    commands,
    until: at,
    events,
    hash,
    view,
  });
  const { clusters } = replay(inputs, datasetByName(inputs.config.workload.dataset), at);
  return {
    branch,
    runHash: report.runHash,
    lost: report.writes.lost,
    violated: Object.entries(report.verdicts).flatMap(([name, { holds }]) => (holds ? [] : [name])),
    leaders: clusters.map(({ state }) => liveLeader(state)?.id ?? 0),
  };
}

/** The outcome of the open run, and then of each side branch, at the moment at which it was left. */
export function listOutcomes({ inputs, moment, branch = "open", branches }: RunContent): readonly Outcome[] {
  return [
    replayBranch(branch, inputs, moment),
    ...branches.map(({ name, inputs, at }) =>
      replayBranch(name, inputs, { at, eventCount: undefined, hash: undefined }),
    ),
  ];
}
