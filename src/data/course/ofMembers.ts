/** The fourth part of the course: servers of one group join, leave and restart. */
import addFirst from "./add-first.json" with { type: "json" };
import addFirstAgain from "./again/add-first.json" with { type: "json" };
import allRestartAgain from "./again/all-restart.json" with { type: "json" };
import neverStartsAgain from "./again/never-starts.json" with { type: "json" };
import pluggedInAgainAgain from "./again/plugged-in-again.json" with { type: "json" };
import threeBecomeFiveAgain from "./again/three-become-five.json" with { type: "json" };
import allRestart from "./all-restart.json" with { type: "json" };
import neverStarts from "./never-starts.json" with { type: "json" };
import pluggedInAgain from "./plugged-in-again.json" with { type: "json" };
import threeBecomeFive from "./three-become-five.json" with { type: "json" };

/** Files of the chapters about members by name, in the order in which they are taught. */
export const memberChapters: Readonly<Record<string, unknown>> = {
  "add-first": addFirst,
  "never-starts": neverStarts,
  "three-become-five": threeBecomeFive,
  "all-restart": allRestart,
  "plugged-in-again": pluggedInAgain,
};

/** Second runs of the chapters about members, offered after a wrong guess. */
export const ofMembersAgain: Readonly<Record<string, unknown>> = {
  "again/add-first": addFirstAgain,
  "again/never-starts": neverStartsAgain,
  "again/three-become-five": threeBecomeFiveAgain,
  "again/all-restart": allRestartAgain,
  "again/plugged-in-again": pluggedInAgainAgain,
};
