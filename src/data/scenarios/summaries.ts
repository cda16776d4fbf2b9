/** Each built-in scenario in one sentence, for the list of lessons and for a class. Its file has the whole paragraph. */
const summaries: Readonly<Record<string, string>> = {
  "two-am": "A leader says “saved” without copies, is cut off and dies, and forty saved changes are gone.",
  "read-your-writes": "A shop does not find what it has just saved, until searches wait for it or ask the leader.",
  "slow-replica": "Where every change waits for all servers, the farthest one slows every save.",
  "write-spike": "During an import a slow server falls an hour behind, and takes hours to catch up.",
  "write-ceiling": "More servers answer more searches, but never save more changes.",
  "split-brain": "A second leader is made by hand during a cut, and one side loses all that it saved meanwhile.",
  "week-old-leader": "With a safety rule off, a server that missed a week is chosen, and that week is lost.",
  "three-plus-two": "Saving stops while the larger data centre is dark, and only pauses when the smaller one goes.",
  "even-cluster": "Four servers bear one death, as three do, and nobody saves when they split two and two.",
  rejoin: "A server returns from a cut with a higher term, and unseats a leader that worked all the time.",
  "figure-8": "With a safety rule off, an old entry counts as committed on a majority, and is still overwritten.",
  "forgotten-vote": "Two servers forget their votes in a power cut, and one term gets two leaders.",
  "stale-read": "A leader that is cut off does not know that it is replaced, and answers with old data.",
  "corrupt-disk": "A checksum finds a damaged record, and its server is silent until the leader has repaired it.",
  livelock: "Where only some servers hear each other, one election follows the other.",
};

/** The sentence about a built-in scenario; undefined for an unknown name. */
export function summaryOfBuiltIn(name: string): string | undefined {
  return Object.hasOwn(summaries, name) ? summaries[name] : undefined;
}
