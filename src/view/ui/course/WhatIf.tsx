/** The panel of a free run ("What if"): its story, buttons that change it, and the way back to the lesson. */
import { Minus, Pause, Play, Plus } from "lucide-react";
import { type ReactNode, useEffect } from "react";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import { requiredCopies, waitsForW } from "../../../model/protocol/inForce.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { storyInStore } from "../../words/storeStory.ts";
import { storyOf } from "../../words/story.ts";
import { actionById } from "../actions.ts";
import { useEqualView, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { pressable } from "../controls/pressable.ts";
import { useKeptStory } from "../numbers/keptStory.ts";
import { performAction } from "../performAction.ts";
import { ChoiceButton } from "./Answers.tsx";
import { CoursePanel } from "./CoursePanel.tsx";
import { CourseText } from "./CourseWords.tsx";
import {
  areShopsIdle,
  backToChapter,
  faultTarget,
  freeRunOf,
  goOnWithCommand,
  WHAT_IF_ACTIONS,
  wakeShops,
} from "./whatIf.ts";

/** The effect of switching to the next mode of replication, in words that follow "“saved”" if `isAboutCopies` is true. */
function nextMode({ mode, writeQuorum }: ClusterConfig): { readonly say: string; readonly isAboutCopies: boolean } {
  switch (mode) {
    case "asynchronous":
      return { say: `after ${writeQuorum === 1 ? "one copy" : `${writeQuorum} copies`}`, isAboutCopies: true };
    case "quorum":
      return { say: "after every copy", isAboutCopies: true };
    case "synchronous":
      return { say: "nobody leads", isAboutCopies: false };
    case "leaderless":
      return { say: "one leads, and says “saved” at once", isAboutCopies: false };
  }
}

/** The number of copies that a write waits for, between buttons that change it where the mode allows that. */
function Copies({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const copies = requiredCopies(cluster);
  const step = (key: "+" | "-", name: string, next: number) => {
    const Sign = key === "+" ? Plus : Minus;
    const canStep = next >= 1 && next <= cluster.replicaCount;
    return waitsForW(cluster) ? (
      <button
        type="button"
        className="course-step box rows centre"
        aria-label={name}
        {...pressable(canStep, () => void WHAT_IF_ACTIONS[key](services))}
      >
        <Sign size="1em" aria-hidden="true" />
      </button>
    ) : null;
  };
  return (
    <fieldset className="course-copies row strong ink frame target">
      <legend className="only-read">Copies before “saved”</legend>
      {step("-", "One copy fewer", copies - 1)}
      <output className="grow to-middle unbroken">
        “saved” after {copies} of {cluster.replicaCount} copies
      </output>
      {step("+", "One copy more", copies + 1)}
    </fieldset>
  );
}

/** Buttons that crash a replica, cut the network, and change the number of copies or the mode of replication. */
export function WhatIfButtons({ isNarrow = false }: { readonly isNarrow?: boolean }) {
  const services = useServices();
  // The buttons act on the open run, also while a dragged number shows another one.
  const name = useKeptStory((state) => faultTarget(state)?.name);
  const isCut = useKeptStory(({ cuts }) => cuts.length > 0);
  const cluster = useKeptStory(({ config }) => config?.cluster);
  const choice = (key: keyof typeof WHAT_IF_ACTIONS, say: ReactNode) => (
    <ChoiceButton sign={key.toUpperCase()} say={say} onChoose={() => void WHAT_IF_ACTIONS[key](services)} />
  );
  const cut = isCut ? "the network is whole again" : name && `${name} is cut off, with its shop`;
  const next = cluster && nextMode(cluster);
  const mode = next && (
    <>
      {next.isAboutCopies ? <span className={isNarrow ? undefined : "only-read"}>“saved” </span> : null}
      {next.say}
    </>
  );
  return (
    <div className="what-if line wrap" role="group" aria-label="What if">
      {name === undefined ? null : choice("k", `${name} dies`)}
      {cut === undefined ? null : choice("d", cut)}
      {cluster === undefined ? null : <Copies cluster={cluster} />}
      {mode === undefined ? null : choice("c", mode)}
    </div>
  );
}

/** The text beside a free run. At first it suggests something to try, and after a change it describes the effect. */
export function whatIfWords(state: ViewState): { readonly title: string; readonly more: string } {
  const { lesson, undoRuns } = state;
  if (undoRuns.at(-1)?.lesson === lesson) {
    const { sentence, reason } = storyInStore(state) ?? storyOf(state);
    return { title: sentence, more: reason };
  }
  const about = freeRunOf(state)?.about ?? "";
  return { title: about === "" ? "What if …" : about, more: "" };
}

function PlayLink() {
  const services = useServices();
  const isPlaying = useView(({ playing }) => playing);
  const Sign = isPlaying ? Pause : Play;
  return (
    <LinkButton isTarget onPress={() => performAction(actionById("playPause"), services)}>
      <Sign size={16} aria-hidden="true" /> {isPlaying ? "Pause" : "Let it run"}
    </LinkButton>
  );
}

/** The panel of a free run, which a person has started from a lesson. */
export function WhatIf() {
  const services = useServices();
  const { title, more } = useEqualView(whatIfWords);
  const isIdle = useView(areShopsIdle);
  useEffect(() => goOnWithCommand(services), [services]);
  return (
    <CoursePanel
      name="What if"
      head={<p className="quiet">What if: the lesson stays as it is</p>}
      told={
        <>
          <CourseText title={title} more={more} />
          <WhatIfButtons />
          {isIdle ? (
            <p>
              The shops make no new changes.{" "}
              <LinkButton onPress={() => wakeShops(services)}>Let them keep saving</LinkButton>
            </p>
          ) : null}
        </>
      }
    >
      <div className="row wrap gap-4">
        <Button className="large course-next" kind="main" onClick={() => void backToChapter(services)}>
          Back to the lesson <kbd>X</kbd>
        </Button>
        <PlayLink />
      </div>
    </CoursePanel>
  );
}
