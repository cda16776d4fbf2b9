import "./conflicts.css";
import { X } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { nameOf } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import type { RunConfig } from "../../../model/protocol/config.ts";
import type { Conflicts, ItemConflict } from "../../../model/protocol/conflict.ts";
import { leaderlessOf } from "../../../model/protocol/inForce.ts";
import { chooseRule, giveNewerModel } from "../../page/cutRules.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { writeTwice } from "../../page/writeTwice.ts";
import { list } from "../../store/format.ts";
import { happenedTo, indexWords, RULES } from "../../words/ruleOutcomes.ts";
import { nounOf, sideNames } from "../../words/twoTexts.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { useDigits } from "../controls/useDigits.ts";
import { writerHue } from "../draw/writerHues.ts";
import { answerRowWords, ownWords } from "./answerRows.ts";
import { type Compared, RuleColumn } from "./RuleColumn.tsx";
import { TextMark } from "./TextMark.tsx";
import { useConflicts } from "./useConflicts.ts";

/** Moves the focus to the view when it opens, so that the view's keys work. Returns a reference for its element. */
function useFocusHere() {
  const picture = useRef<HTMLElement>(null);
  useEffect(() => {
    picture.current?.focus({ preventScroll: true });
  }, []);
  return picture;
}

function Texts({ compared: { conflict, sides, hues } }: { readonly compared: Compared }) {
  const payloads = conflict.texts.map(({ payload }) => payload);
  return (
    <ul className="line gap-4" aria-label="The texts">
      {conflict.texts.map(({ payload, writer, version }, at) => {
        const held = conflict.versions.find(
          ({ stored }) =>
            stored.version.stamp?.count === version.stamp?.count && stored.version.stamp?.coordinator === writer,
        );
        return (
          <li key={sides[at]} className="rules-text line gap-3">
            <TextMark payload={payload} hues={[hues[at] ?? 0]} />
            <div>
              <p className="small quiet">{sides[at]} wrote</p>
              <p className="large bold">{payload.name}</p>
              <p className="rules-words" title={answerRowWords(payload)}>
                {ownWords(payload, payloads)}
              </p>
              <p className="small quiet">
                at {formatClock(version.stamp?.at ?? 0)} by {nameOf(writer)}’s clock, on{" "}
                {list((held?.heldBy ?? []).map(nameOf))}
              </p>
            </div>
          </li>
        );
      })}
    </ul>
  );
}

function comparedOf(conflict: ItemConflict, { cluster, workload }: RunConfig, asked: string | undefined): Compared {
  const writers = conflict.texts.map(({ writer }) => writer);
  const hues = writers.map((writer) => writerHue(writer, cluster));
  return { conflict, sides: sideNames(writers, cluster), hues, workload, asked };
}

/** A request to choose a rule. During a cut it offers to heal the network, because no rule decides before that. */
function Invitation({ isCut, hasEnded }: { readonly isCut: boolean; readonly hasEnded: boolean }) {
  const services = useServices();
  if (!isCut)
    return (
      <p className="pad-y-1 large quiet">
        {hasEnded ? "The cut is over. Choose what stays" : "Choose what stays"}, or{" "}
        <LinkButton onPress={() => services.store.getState().showPicture("stage")}>go on</LinkButton>.
      </p>
    );
  return (
    <p className="pad-y-1 large quiet">
      The network is still cut. Choose what stays, then{" "}
      <LinkButton onPress={() => giveCommand(services, { kind: "heal" })}>heal it</LinkButton>.
    </p>
  );
}

function Columns({ compared, config }: { readonly compared: Compared; readonly config: RunConfig }) {
  const services = useServices();
  const clients = useView((state) => state.clients);
  const second = useView((state) => state.embedding?.second);
  const hasBeginning = useView(({ conflict, cuts }) => conflict?.since !== undefined && cuts.length === 0);
  const { conflict, sides } = compared;
  const now = leaderlessOf(config.cluster).conflictRule;
  const [earlier, later] = conflict.texts;
  const region = config.cluster.regions.find(
    ({ replicas }) => earlier !== undefined && replicas.includes(earlier.writer),
  );
  const shops = clients
    .filter(({ clientId, home }) => clientId === earlier?.client || region?.replicas.includes(home) === true)
    .map(({ clientId }) => clientId)
    .filter((id) => second?.includes(id) !== true && id !== later?.client);
  const canBeNewer = hasBeginning && later !== undefined && earlier?.model === 1 && shops.length > 0;
  const onNewer = () => void giveNewerModel(services, shops, sides[0] ?? "");
  const columns = RULES.flatMap((rule, at) => {
    const outcome = conflict.outcomes.find((one) => one.rule === rule);
    if (outcome === undefined) return [];
    return (
      <RuleColumn
        key={rule}
        outcome={outcome}
        number={at + 1}
        isChosen={rule === now}
        compared={compared}
        onChoose={() => void chooseRule(services, rule)}
        onNewer={canBeNewer ? onNewer : undefined}
      />
    );
  });
  return (
    <div className="rules-columns rows" role="group" aria-label="What stays">
      <div className="rules-pair rows">{columns.slice(0, 2)}</div>
      <div className="rules-pair rows">{columns.slice(2)}</div>
    </div>
  );
}

function Nothing({ conflicts }: { readonly conflicts: Conflicts | undefined }) {
  const services = useServices();
  const canShow = useView(({ config, cuts }) => config?.workload.dataset === "products" && cuts.length === 0);
  if (conflicts === undefined) return <p className="pad-y-1 large quiet">Looking at the disks …</p>;
  return (
    <>
      <p className="pad-y-1 large quiet">
        While the network is cut both sides can write the same one, and neither hears of the other.
      </p>
      {canShow ? (
        <Button className="large" kind="main" onClick={() => void writeTwice(services)}>
          Write one shoe on two sides
        </Button>
      ) : null}
    </>
  );
}

function titleOf(conflicts: Conflicts | undefined): string {
  if (conflicts === undefined) return "Which text stays?";
  if (conflicts.shown === undefined) return "Every product has one text.";
  return `One ${nounOf(conflicts.shown.texts.map(({ payload }) => payload))}, ${happenedTo(conflicts.shown)}.`;
}

/** The comparison of the rules for conflicts: the two texts of an item, and for each rule who still finds it. */
export default function RulesPicture() {
  const services = useServices();
  const picture = useFocusHere();
  const [item, setItem] = useState<string>();
  const conflicts = useConflicts(item);
  const config = useView((state) => state.config);
  const isCut = useView(({ cuts }) => cuts.length > 0);
  const endedAt = useView((state) => state.conflict?.at);
  const { store } = services;
  useEffect(() => store.setState({ seenConflict: endedAt }), [store, endedAt]);
  const asked = useView(({ question }) => (question.vector === undefined ? undefined : question.label));
  const showPicture = useView((state) => state.showPicture);
  useDigits((digit) => {
    const rule = RULES[digit - 1];
    if (rule !== undefined) void chooseRule(services, rule);
    return rule !== undefined;
  });
  const shown = conflicts?.shown;
  const compared = shown === undefined || config === undefined ? undefined : comparedOf(shown, config, asked);
  return (
    <section className="rules unringed rows cover scrolls" aria-label="Which text stays" ref={picture} tabIndex={-1}>
      <header className="rules-head line wrap gap-4 relative">
        <div className="rows starts spreads">
          <h2 className="rules-title bold">
            {titleOf(conflicts)} {shown === undefined ? null : <span className="block">Who still finds it?</span>}
          </h2>
          {compared === undefined ? (
            <Nothing conflicts={conflicts} />
          ) : (
            <Invitation isCut={isCut} hasEnded={endedAt !== undefined} />
          )}
          {compared === undefined || config?.cluster.searchIndex === undefined ? null : (
            <p className="small quiet">{indexWords(config.cluster.searchIndex)}</p>
          )}
          {shown === undefined || conflicts === undefined || conflicts.items.length < 2 ? null : (
            <SelectField
              row
              label={`One of ${conflicts.items.length} items`}
              value={shown.id}
              choices={conflicts.items.map(({ id, title }) => ({
                value: id,
                label: title === id ? id : `${title} (${id})`,
              }))}
              onChoose={setItem}
            />
          )}
        </div>
        {compared === undefined ? null : <Texts compared={compared} />}
        <IconButton
          className="rules-close"
          name="Back to the stage"
          Icon={X}
          size={20}
          onClick={() => showPicture("stage")}
        />
      </header>
      {compared === undefined || config === undefined ? null : <Columns compared={compared} config={config} />}
    </section>
  );
}
