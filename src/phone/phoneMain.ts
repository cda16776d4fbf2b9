/** Entry point of the phone page. Connects the voting, shop and exercise state to the server, worker and screen. */
import { EXERCISE_STEPS_PER_SECOND } from "../data/classroom/limits.ts";
import {
  applyRunEvent,
  applyWorkerResponse,
  buildWorkerRequest,
  type CustomerState,
  describeIdleScreen,
  getUnsentHashCheck,
  INITIAL_CUSTOMER_STATE,
} from "./customerState.ts";
import { requireElement } from "./dom.ts";
import { buildExerciseScreen } from "./exerciseScreen.ts";
import {
  advanceExercise,
  applyExerciseEvent,
  buildExerciseRequest,
  chooseExerciseAction,
  createExerciseState,
  type ExerciseState,
  getUnsentAction,
  startPractice,
  toggleExercisePlayback,
} from "./exerciseState.ts";
import { renderExercise } from "./renderExercise.ts";
import { renderShop } from "./renderShop.ts";
import { renderVote } from "./renderVote.ts";
import { connectToClassServer, postToClassServer } from "./serverConnection.ts";
import { buildVoterScreen } from "./voterScreen.ts";
import {
  applyVoteEvent,
  createVoterState,
  getUnsentAnswer,
  markAnswerAccepted,
  selectAnswer,
  type VoterState,
} from "./voterState.ts";
import { connectToRunWorker } from "./workerConnection.ts";

const RESEND_INTERVAL_MS = 1_000;

/** An order may have to wait until its client has capacity. */
const ORDER_RESEND_INTERVAL_MS = 3_000;

const EXERCISE_STEP_MS = 1_000 / EXERCISE_STEPS_PER_SECOND;

/** The last answer is saved in the history entry, because a phone may discard a sleeping tab. */
let voter = createVoterState(history.state?.pressed);
let customer = INITIAL_CUSTOMER_STATE;
let player = createExerciseState(history.state?.own);
/** The exercise timer. It runs only during an exercise. */
let clock: ReturnType<typeof setInterval> | undefined;

const pause = (wait: number) => new Promise((resolve) => setTimeout(resolve, wait));

const sendToWorker = connectToRunWorker((response) => {
  player = { ...player, simulation: response.simulation };
  changeCustomer(applyWorkerResponse(customer, response));
});

function requestScreen(): void {
  const request = buildWorkerRequest(customer);
  sendToWorker(request && { ...request, turn: buildExerciseRequest(player) });
}

/** Renders the screen with the highest priority: not admitted, then a question, then an exercise, then the shop. */
function draw(): void {
  const isIdle = !voter.question && (voter.connection === "open" || voter.connection === "lost");
  const exercise = isIdle && (customer.workerResponse?.hashCheck?.check ?? "same") === "same" ? player.exercise : null;
  const screen = isIdle && !exercise && customer.shop && customer.run ? customer.workerResponse?.screen : undefined;
  requireElement("voter").hidden = screen !== undefined || exercise !== null;
  requireElement("shop").hidden = screen === undefined;
  requireElement("turn").hidden = exercise === null;
  if (exercise !== null) {
    renderExercise(
      buildExerciseScreen(player, exercise, voter.connection === "lost"),
      () => changePlayer(toggleExercisePlayback(player)),
      () => changePlayer(startPractice(player)),
      (actionIndex) => changePlayer(chooseExerciseAction(player, actionIndex)),
    );
    return;
  }
  if (screen === undefined) {
    const between = describeIdleScreen(customer, player.exercise !== null);
    renderVote(buildVoterScreen(voter, between), (answerIndex) => changeVoter(selectAnswer(voter, answerIndex)));
    return;
  }
  renderShop(screen, {
    order: customer.order,
    isLost: voter.connection === "lost",
    onSearch: (search) => changeCustomer({ ...customer, search }),
    onOrder: (product) => changeCustomer({ ...customer, order: { product } }),
  });
}

function changeCustomer(nextState: CustomerState): void {
  customer = nextState;
  requestScreen();
  draw();
  void sendCheck();
  void sendOrder();
}

function saveToHistory(pressed: VoterState["lastAnswer"], ownAction: ExerciseState["ownAction"]): void {
  try {
    history.replaceState({ pressed, own: ownAction }, "");
  } catch (error) {
    // Safari throws after 100 history updates in 30 s. The answer must still be sent.
    console.error(error);
  }
}

function changeVoter(nextState: VoterState): void {
  if (JSON.stringify(nextState.lastAnswer) !== JSON.stringify(voter.lastAnswer))
    saveToHistory(nextState.lastAnswer, player.ownAction);
  voter = nextState;
  draw();
  void sendAnswer();
}

function changePlayer(nextState: ExerciseState): void {
  if (nextState === player) return;
  if (JSON.stringify(nextState.ownAction) !== JSON.stringify(player.ownAction))
    saveToHistory(voter.lastAnswer, nextState.ownAction);
  if (nextState.exercise?.id !== player.exercise?.id) {
    clearInterval(clock);
    // The exercise pauses while the phone sleeps.
    if (nextState.exercise)
      clock = setInterval(() => document.hidden || changePlayer(advanceExercise(player)), EXERCISE_STEP_MS);
  }
  player = nextState;
  requestScreen();
  draw();
  void submitExercise();
}

const reconnect = connectToClassServer({
  onEvent: (event) => {
    changeVoter(applyVoteEvent(voter, event));
    changeCustomer(applyRunEvent(customer, event));
    changePlayer(applyExerciseEvent(player, event));
  },
  onLost: () => changeVoter({ ...voter, connection: "lost" }),
});

/** Returns a function that starts `task`, unless it is running already. */
function oneAtATime(task: () => Promise<void>): () => Promise<void> {
  let isRunning = false;
  return async () => {
    if (isRunning) return;
    isRunning = true;
    await task();
    isRunning = false;
  };
}

/** Sends one answer at a time, so that the newest arrives last. Only a server event confirms that it was counted. */
const sendAnswer = oneAtATime(async () => {
  for (let answer = getUnsentAnswer(voter); answer !== undefined; answer = getUnsentAnswer(voter)) {
    const status = await postToClassServer("answer", answer);
    if (status === undefined) changeVoter({ ...voter, connection: "lost" });
    if (status === 204) changeVoter(markAnswerAccepted(voter, answer));
    if (status === 204 && getUnsentAnswer(voter) !== answer) continue;
    await pause(RESEND_INTERVAL_MS);
    // The server responded but no event followed, so the event stream must be dead.
    if (status !== undefined && getUnsentAnswer(voter) === answer) reconnect();
  }
});

/** Resends the exercise action until a server event confirms that it was counted. */
const submitExercise = oneAtATime(async () => {
  for (let ownAction = getUnsentAction(player); ownAction !== undefined; ownAction = getUnsentAction(player)) {
    const status = await postToClassServer("turn", ownAction);
    if (status === undefined) changeVoter({ ...voter, connection: "lost" });
    await pause(RESEND_INTERVAL_MS);
    if (status !== undefined && getUnsentAction(player) === ownAction) reconnect();
  }
});

/** Reports the latest hash comparison to the server, at most once a second. */
const sendCheck = oneAtATime(async () => {
  for (let check = getUnsentHashCheck(customer); check !== undefined; check = getUnsentHashCheck(customer)) {
    if ((await postToClassServer("check", check)) === 204) customer = { ...customer, reportedCheck: check };
    await pause(RESEND_INTERVAL_MS);
  }
});

/** Sends the order until this phone finds it in its own run. */
const sendOrder = oneAtATime(async () => {
  while (typeof customer.order === "object") {
    await postToClassServer("order", customer.order);
    await pause(ORDER_RESEND_INTERVAL_MS);
  }
});

const dark = matchMedia("(prefers-color-scheme: dark)");
const followTheme = () => document.documentElement.setAttribute("data-theme", dark.matches ? "dark" : "light");
dark.addEventListener("change", followTheme);
followTheme();
changeVoter(voter);
