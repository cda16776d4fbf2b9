/** The fifth part of the course: a class with phones decides. */
import onePressAgain from "./again/one-press.json" with { type: "json" };
import onePress from "./one-press.json" with { type: "json" };

/** Files of the chapters with a turn, by name. */
export const turnChapters: Readonly<Record<string, unknown>> = { "one-press": onePress };

/** Second runs of these chapters, offered after a wrong guess. */
export const ofClassAgain: Readonly<Record<string, unknown>> = { "again/one-press": onePressAgain };
