/** Composition root of the phones' page: it connects voter, customer and player with the room, the run and the screen. */
import { TURN_STEPS_A_SECOND } from "../data/class/limits.ts";
import {
  afterRunEvent,
  afterSight,
  type Customer,
  checkToSend,
  NEW_CUSTOMER,
  wishOf,
  wordsBetween,
} from "./customer.ts";
import { drawPlayer } from "./drawPlayer.ts";
import { drawShop } from "./drawShop.ts";
import { drawVoter } from "./drawVoter.ts";
import { pagePart } from "./elements.ts";
import { listenToRoom, sendToRoom } from "./phoneLine.ts";
import {
  afterAction,
  afterControl,
  afterTick,
  afterTurnEvent,
  newPlayer,
  type Player,
  turnWishOf,
  unsentPress,
} from "./player.ts";
import { screenOfPlayer } from "./playerWords.ts";
import { openRunLine } from "./runLine.ts";
import { afterEvent, afterPress, afterTaken, newVoter, unsentAnswer, type Voter } from "./voter.ts";
import { screenOfVoter } from "./voterWords.ts";

/** Real milliseconds between two tries to send an answer. */
const SEND_AGAIN = 1_000;

/** Real milliseconds between two tries to send an order. It may have to wait until its shop has room. */
const ORDER_AGAIN = 3_000;

/** Real milliseconds of one step of a turn. */
const STEP = 1_000 / TURN_STEPS_A_SECOND;

/** The entry in the browser's history keeps the last press, since a phone may throw a sleeping tab away. */
let voter = newVoter(history.state?.pressed);
let customer = NEW_CUSTOMER;
let player = newPlayer(history.state?.own);
/** The clock of a turn. It ticks only while there is one. */
let clock: ReturnType<typeof setInterval> | undefined;

const pause = (wait: number) => new Promise((resolve) => setTimeout(resolve, wait));

const askRun = openRunLine((sight) => {
  player = { ...player, played: sight.played };
  changeCustomer(afterSight(customer, sight));
});

function askWorker(): void {
  const wish = wishOf(customer);
  askRun(wish && { ...wish, turn: turnWishOf(player) });
}

/** A question comes before a turn, and a turn before the shop. Before all comes the word that this phone is not in the room. */
function draw(): void {
  const isFree = !voter.question && (voter.line === "open" || voter.line === "lost");
  const turn = isFree && (customer.sight?.checked?.check ?? "same") === "same" ? player.turn : null;
  const screen = isFree && !turn && customer.shop && customer.run ? customer.sight?.screen : undefined;
  pagePart("voter").hidden = screen !== undefined || turn !== null;
  pagePart("shop").hidden = screen === undefined;
  pagePart("turn").hidden = turn === null;
  if (turn !== null) {
    drawPlayer(
      screenOfPlayer(player, turn, voter.line === "lost"),
      () => changePlayer(afterControl(player)),
      (place) => changePlayer(afterAction(player, place)),
    );
    return;
  }
  if (screen === undefined) {
    const between = wordsBetween(customer, player.turn !== null);
    drawVoter(screenOfVoter(voter, between), (place) => change(afterPress(voter, place)));
    return;
  }
  drawShop(screen, {
    order: customer.order,
    isLost: voter.line === "lost",
    onSearch: (search) => changeCustomer({ ...customer, search }),
    onOrder: (product) => changeCustomer({ ...customer, order: { product } }),
  });
}

function changeCustomer(next: Customer): void {
  customer = next;
  askWorker();
  draw();
  void sendCheck();
  void sendOrder();
}

function keepPress(pressed: Voter["pressed"], own: Player["own"]): void {
  try {
    history.replaceState({ pressed, own }, "");
  } catch (error) {
    // Safari throws after a hundred changes in 30 s. The press has to be sent all the same.
    console.error(error);
  }
}

function change(next: Voter): void {
  if (JSON.stringify(next.pressed) !== JSON.stringify(voter.pressed)) keepPress(next.pressed, player.own);
  voter = next;
  draw();
  void sendAnswer();
}

function changePlayer(next: Player): void {
  if (next === player) return;
  if (JSON.stringify(next.own) !== JSON.stringify(player.own)) keepPress(voter.pressed, next.own);
  if (next.turn?.id !== player.turn?.id) {
    clearInterval(clock);
    // The run of a phone that sleeps stands still.
    if (next.turn) clock = setInterval(() => document.hidden || changePlayer(afterTick(player)), STEP);
  }
  player = next;
  askWorker();
  draw();
  void handIn();
}

const connectAnew = listenToRoom({
  onEvent: (event) => {
    change(afterEvent(voter, event));
    changeCustomer(afterRunEvent(customer, event));
    changePlayer(afterTurnEvent(player, event));
  },
  onLost: () => change({ ...voter, line: "lost" }),
});

/** Returns a function that starts `loop`, unless it is running already. */
function oneAtATime(loop: () => Promise<void>): () => Promise<void> {
  let isRunning = false;
  return async () => {
    if (isRunning) return;
    isRunning = true;
    await loop();
    isRunning = false;
  };
}

/** Sends one answer at a time, so that the newest arrives last. Only an event of the room says that it is counted. */
const sendAnswer = oneAtATime(async () => {
  for (let answer = unsentAnswer(voter); answer !== undefined; answer = unsentAnswer(voter)) {
    const status = await sendToRoom("answer", answer);
    if (status === undefined) change({ ...voter, line: "lost" });
    if (status === 204) change(afterTaken(voter, answer));
    if (status === 204 && unsentAnswer(voter) !== answer) continue;
    await pause(SEND_AGAIN);
    // The server has answered, and no event has told why: the connection for events is dead.
    if (status !== undefined && unsentAnswer(voter) === answer) connectAnew();
  }
});

/** Sends the press of a turn until an event of the room says that it is counted. */
const handIn = oneAtATime(async () => {
  for (let own = unsentPress(player); own !== undefined; own = unsentPress(player)) {
    const status = await sendToRoom("turn", own);
    if (status === undefined) change({ ...voter, line: "lost" });
    await pause(SEND_AGAIN);
    if (status !== undefined && unsentPress(player) === own) connectAnew();
  }
});

/** Tells the room how the last comparison of hashes ended, at most once a second. */
const sendCheck = oneAtATime(async () => {
  for (let check = checkToSend(customer); check !== undefined; check = checkToSend(customer)) {
    if ((await sendToRoom("check", check)) === 204) customer = { ...customer, reported: check };
    await pause(SEND_AGAIN);
  }
});

/** Sends the order until this phone finds it in its own run. */
const sendOrder = oneAtATime(async () => {
  while (typeof customer.order === "object") {
    await sendToRoom("order", customer.order);
    await pause(ORDER_AGAIN);
  }
});

const dark = matchMedia("(prefers-color-scheme: dark)");
const followTheme = () => document.documentElement.setAttribute("data-theme", dark.matches ? "dark" : "light");
dark.addEventListener("change", followTheme);
followTheme();
change(voter);
