// The names by which a person finds things on today's page, for checks that open what released versions wrote.
const { execSync } = require("node:child_process");
const path = require("node:path");

const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
const button = (p, name) => p.getByRole("button", { name, exact: true });
const clock = (p) => p.getByRole("timer", { name: "Virtual time" });
const replicas = (p) => p.getByRole("button", { name: /^replica r\d/ }).count();
const play = (p) => button(p, "Play");
const lesson = (p) => p.getByRole("region", { name: "Lesson", exact: true });
/** A lesson's slides or, without a lesson, the story on the enlarged screen. */
const presentation = (p) =>
  p
    .locator("[data-projector] .steps")
    .or(p.getByRole("region", { name: "Presentation" }).filter({ has: p.getByRole("heading") }));
const runs = (p) => p.getByRole("dialog", { name: "Save or open" });
const gallery = (p) => p.getByRole("dialog", { name: "Lessons" });

/** Maps the words by which a release identified a finished lesson to its title in the catalog. */
const LESSON_TITLES = { machine: "Scatter-gather queries", "One copy is 80 ms away": "Write latency" };

function doneMark(p, title) {
  const heading = p.getByRole("heading", { name: LESSON_TITLES[title] ?? title, exact: true });
  return gallery(p).getByRole("listitem").filter({ has: heading }).getByText("done", { exact: true });
}

/** Maps patterns for the texts of earlier releases to patterns for today's texts. */
const reworded = {
  "” runs": "” is running|”\\. It was made with an older model",
  "” runs\\.": "” is running[.,]|^Started “.*”\\.",
  "2 AM: the primary dies” runs": "Data loss after failover” is running|2 AM: the primary dies” is running",
  "The usual run with seed 7": "Started the default run with seed 7",
  "^Open it whole": "^Open full page",
};

/** The run hash is shown only in the expanded timeline, like the branches and lanes. */
async function runHash(p) {
  const stamp = p.getByRole("button", { name: /^Copy run hash/ });
  if ((await stamp.count()) === 0) await button(p, "Timeline").click();
  return /[0-9a-f]{16}/.exec((await stamp.getAttribute("aria-label")) ?? "")?.[0];
}

/** Clock and run hash once the page has shown them unchanged for a while and computes nothing. */
async function standing(p) {
  let last = "";
  let same = 0;
  for (let i = 0; i < 400; i += 1) {
    const [time, hash] = [await clock(p).innerText(), await runHash(p)];
    const now = `${time} ${hash}`;
    same = now === last ? same + 1 : 0;
    last = now;
    const isComputing = (await p.getByRole("region", { name: "Computing a run" }).count()) > 0;
    if (same > 3 && !isComputing) return { time, runHash: hash };
    await sleep(150);
  }
  throw new Error("the page never stands still");
}

/** A run that has just been opened may begin to play a moment later. */
async function pause(p) {
  const pauses = button(p, "Pause");
  for (let rests = 0; rests < 3; rests += 1) {
    await pauses.or(play(p)).first().waitFor();
    if (await pauses.isVisible()) {
      rests = -1;
      // The run may have ended by itself meanwhile.
      await pauses.click({ timeout: 5_000 }).catch(() => undefined);
    }
    await sleep(200);
  }
}

async function goTo(p, instant) {
  await button(p, "Jump to a time").click();
  const field = p.getByRole("textbox", { name: "Jump to time" });
  await field.fill(instant);
  await field.press("Enter");
  await sleep(700);
  return standing(p);
}

function giveVectors(p, file) {
  const dialog = p.getByRole("dialog", { name: "A file is missing" });
  return dialog.getByLabel(/^Choose (a|another) file/).setInputFiles(file);
}

/** Each branch beside the open one, with the place where it was left. */
async function branchesOf(p) {
  const rows = p.locator(".time-branch-name");
  const open = async () => {
    await p.getByRole("button", { name: /^Branches: / }).click();
    await rows.first().waitFor();
  };
  await open();
  const names = await rows.locator("span:first-child").allInnerTexts();
  const found = [];
  for (const name of names.slice(1)) {
    await rows.filter({ hasText: name }).first().click();
    await sleep(700);
    found.push({ name, ...(await standing(p)) });
    await open();
  }
  return found;
}

async function openRun(p, name) {
  await sleep(1_500);
  await p.keyboard.press("o");
  await button(runs(p), `Open ${name}`).click();
  await runs(p).waitFor({ state: "detached" });
  await sleep(1_000);
}

/** Takes a lesson to its next question and lets the run answer: the numbers and replicas in the answer. */
async function answerOf(p) {
  const [next, skip] = ["Next", "Just watch"].map((name) => button(lesson(p), name));
  const way = lesson(p).getByRole("button", { name: /^Skip to the / });
  for (let isAsked = false; ; await sleep(500)) {
    await next.or(skip).or(way).first().waitFor();
    // The run may have got there by itself meanwhile.
    if (await way.isVisible()) await way.click({ timeout: 2_000 }).catch(() => undefined);
    else if (await skip.isVisible()) {
      isAsked = true;
      await skip.click();
    } else if (isAsked) return (await p.locator(".lesson-title").innerText()).match(/r\d|\d+(\.\d+)?/g) ?? [];
    else await next.click();
  }
}

/** Saves the series of the time axis, as one of the files for other programs. */
async function saveSeries(p, item) {
  await button(p, "Lanes and values").click();
  const saved = p.waitForEvent("download");
  await p.getByRole("menuitem", { name: item.replace(/^Save as/, "Export as") }).click();
  return (await saved).path();
}

/** Without a graphics card drawing takes more of the processor than all else: ten pictures a second are enough. */
function drawLess() {
  const nextPicture = window.requestAnimationFrame.bind(window);
  const drawAfter = (pictures, draw) => nextPicture(pictures === 0 ? draw : () => drawAfter(pictures - 1, draw));
  window.requestAnimationFrame = (draw) => drawAfter(5, draw);
}

function launch(checkout) {
  const { chromium } = require(path.join(checkout, "node_modules/playwright-core"));
  const found = "command -v chromium || command -v google-chrome || command -v chromium-headless-shell";
  const executablePath = process.env.CHROMIUM ?? execSync(found, { encoding: "utf8" }).trim();
  const isRoot = process.getuid?.() === 0;
  return chromium.launch({ executablePath, args: ["--disable-gpu", ...(isRoot ? ["--no-sandbox"] : [])] });
}

module.exports = {
  sleep,
  clock,
  runHash,
  replicas,
  play,
  lesson,
  presentation,
  runs,
  gallery,
  doneMark,
  reworded,
  standing,
  pause,
  goTo,
  giveVectors,
  branchesOf,
  openRun,
  answerOf,
  saveSeries,
  drawLess,
  launch,
};
