/** Composition root of the phones' page: it connects the state of a voter with the room and the screen. */
import { drawVoter } from "./drawVoter.ts";
import { listenToRoom, sendToRoom } from "./phoneLine.ts";
import { afterEvent, afterPress, newVoter, unsentAnswer, type Voter } from "./voter.ts";
import { screenOfVoter } from "./voterWords.ts";

/** Real milliseconds between two tries to send an answer. */
const SEND_AGAIN = 1_000;

/** The entry in the browser's history keeps the last press, since a phone may throw a sleeping tab away. */
let voter = newVoter(history.state?.pressed);
let isSending = false;

function change(next: Voter): void {
  if (JSON.stringify(next.pressed) !== JSON.stringify(voter.pressed))
    history.replaceState({ pressed: next.pressed }, "");
  voter = next;
  drawVoter(screenOfVoter(voter), (place) => change(afterPress(voter, place)));
  void sendAnswer();
}

const connectAnew = listenToRoom({
  onEvent: (event) => change(afterEvent(voter, event)),
  onLost: () => change({ ...voter, line: "lost" }),
});

/** Sends one answer at a time, so that the newest arrives last. Only an event of the room says that it is counted. */
async function sendAnswer(): Promise<void> {
  if (isSending) return;
  isSending = true;
  for (let answer = unsentAnswer(voter); answer !== undefined; answer = unsentAnswer(voter)) {
    const status = await sendToRoom("answer", answer);
    if (status === undefined) change({ ...voter, line: "lost" });
    if (status === 204 && unsentAnswer(voter) !== answer) continue;
    await new Promise((resolve) => setTimeout(resolve, SEND_AGAIN));
    // The server has answered, and no event has told why: the connection for events is dead.
    if (status !== undefined && unsentAnswer(voter) === answer) connectAnew();
  }
  isSending = false;
}

const dark = matchMedia("(prefers-color-scheme: dark)");
const followTheme = () => document.documentElement.setAttribute("data-theme", dark.matches ? "dark" : "light");
dark.addEventListener("change", followTheme);
followTheme();
change(voter);
