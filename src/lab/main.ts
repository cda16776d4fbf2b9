/** The command `replicascope`: its first word names one of the commands below, and without one it serves the page. */
import { dirname } from "node:path";
import { nearestIs } from "../data/scenarios/nearestWord.ts";
import { reportProblem, runCommand } from "./ending.ts";
import { SERVE_HELP, serve } from "./serve.ts";

interface Command {
  readonly about: string;
  /** Loads the script of the command, which reads the arguments of the process. */
  readonly run: () => Promise<unknown>;
}

const commands: Readonly<Record<string, Command>> = {
  sim: { about: "run a scenario and print a report", run: () => import("./sim.ts") },
  experiment: { about: "try a question with many seeds, over all cores", run: () => import("./experiment.ts") },
  search: { about: "find the nearest rows in a file of vectors", run: () => import("./search.ts") },
  check: { about: "say whether a history is linearizable", run: () => import("./check.ts") },
};

function help(): string {
  const width = Math.max(...Object.keys(commands).map((name) => name.length));
  const lines = Object.entries(commands).map(([name, { about }]) => `  ${name.padEnd(width)}  ${about}`);
  return `${SERVE_HELP}\nCommands, each with a --help of its own\n${lines.join("\n")}\n`;
}

async function main(args: readonly string[]): Promise<number> {
  const [name = ""] = args;
  if (name === "" || name.startsWith("-")) return await serve(args, dirname(import.meta.dirname));
  const known = Object.keys(commands);
  return reportProblem(
    `${JSON.stringify(name)}: there is no such command; there are ${known.join(", ")}${nearestIs(name, known)}`,
  );
}

const [asked = ""] = process.argv.slice(2);
if (Object.hasOwn(commands, asked)) {
  process.argv.splice(2, 1);
  await commands[asked]?.run();
} else await runCommand(help(), main);
