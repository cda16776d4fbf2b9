/** The `replicascope` executable. Dispatches to a subcommand, or serves the app if none is given. */
import { dirname } from "node:path";
import { suggestWord } from "../data/scenarios/validation/didYouMean.ts";
import { reportProblem, runCommand } from "./exit.ts";
import { SERVE_HELP, serve } from "./serve.ts";

interface Command {
  readonly description: string;
  /** Loads the script of the command, which reads the arguments of the process. */
  readonly run: () => Promise<unknown>;
}

const commands: Readonly<Record<string, Command>> = {
  sim: { description: "simulate a scenario and report data loss, outages and latency", run: () => import("./sim.ts") },
  drill: { description: "test a cluster against standard failures", run: () => import("./drill.ts") },
  experiment: {
    description: "compare settings, or run a built-in experiment, over many seeds",
    run: () => import("./experiment.ts"),
  },
  search: { description: "find nearest neighbours in a file of texts or vectors", run: () => import("./search.ts") },
  model: { description: "download the model that searches your texts by meaning", run: () => import("./model.ts") },
  check: { description: "check whether a history of operations is linearizable", run: () => import("./check.ts") },
};

function help(): string {
  const width = Math.max(...Object.keys(commands).map((name) => name.length));
  const lines = Object.entries(commands).map(([name, { description }]) => `  ${name.padEnd(width)}  ${description}`);
  return `${SERVE_HELP}\nOther commands (add --help after a command to see its options)\n${lines.join("\n")}\n`;
}

async function main(args: readonly string[]): Promise<number> {
  const [name = ""] = args;
  if (name === "" || name.startsWith("-")) return await serve(args, dirname(import.meta.dirname));
  const commandNames = Object.keys(commands);
  return reportProblem(
    `Unknown command ${JSON.stringify(name)}. The commands are ${commandNames.join(", ")}${suggestWord(name, commandNames)}`,
  );
}

const [subcommand = ""] = process.argv.slice(2);
if (Object.hasOwn(commands, subcommand)) {
  process.argv.splice(2, 1);
  await commands[subcommand]?.run();
} else await runCommand(help(), main);
