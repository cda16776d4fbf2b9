import "./editor.css";
import { Download, Link, Play } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { LONGEST_LINK, linkFragment } from "../../../data/link/link.ts";
import type { LessonFacts } from "../../../model/protocol/scene.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { attempt } from "../../page/attempt.ts";
import { missingTexts, type OwnLesson, withScene } from "../../store/ownLesson.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { download } from "../controls/download.ts";
import { FieldProblem } from "../controls/Field.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { NumberField } from "../controls/NumberField.tsx";
import { addressOf, LinkField } from "../share/LinkField.tsx";
import { ButtonActions } from "./ButtonActions.tsx";
import { addScene, lessonContent, lessonText, otherRun, playDraft, saveLesson, takeRun } from "./editing.ts";
import { TextField } from "./fields.tsx";
import { SceneForm } from "./SceneForm.tsx";
import { SceneList } from "./SceneList.tsx";
import { useAnswers } from "./useAnswers.ts";

interface LessonProps {
  readonly lesson: OwnLesson;
  readonly onChange: (lesson: OwnLesson) => void;
}

function FactsForm({ lesson, onChange }: LessonProps) {
  const { title, facts } = lesson;
  const take = (parts: Partial<LessonFacts>) => onChange({ ...lesson, facts: { ...facts, ...parts } });
  const minutes = (value: number) =>
    Number.isInteger(value) ? take({ minutes: value }) : "Minutes are a whole number.";
  return (
    <section className="rows gap-3" aria-label="In the list of lessons">
      <h3 className="bold">In the list of lessons</h3>
      <TextField label="Title" value={title} onText={(text) => onChange({ ...lesson, title: text })} />
      <TextField
        label="Question of the lesson"
        lines={2}
        value={facts.question}
        onText={(question) => take({ question })}
      />
      <NumberField range={{ label: "Minutes", unit: "", min: 1, max: 600 }} value={facts.minutes} onValue={minutes} />
      <TextField
        label="One sentence to take home"
        lines={2}
        value={facts.takeHome}
        onText={(takeHome) => take({ takeHome })}
      />
      <TextField label="To try afterwards" lines={2} value={facts.tryThis} onText={(tryThis) => take({ tryThis })} />
      <ButtonActions
        label="A press on that does"
        actions={facts.firstStep ?? []}
        cluster={lesson.inputs.config.cluster}
        onActions={(actions) => take({ firstStep: actions.length === 0 ? undefined : actions })}
      />
    </section>
  );
}

/** The name of the lesson's file, such as `my-lesson.json`, without characters that some systems forbid. */
function fileNameOf({ title }: OwnLesson): string {
  const name = title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "");
  return `${name === "" ? "lesson" : name}.json`;
}

/** Scrolls to the new link, which may be below the visible part of the dialog. */
function intoView(opened: HTMLElement | null): void {
  opened?.scrollIntoView({ block: "nearest" });
}

function TakeAlong({ lesson }: Pick<LessonProps, "lesson">) {
  const [link, setLink] = useState<{ readonly lesson: OwnLesson; readonly address: string }>();
  // After a change the displayed link contains another lesson, so it disappears.
  const address = link?.lesson === lesson ? link.address : undefined;
  return (
    <>
      <div className="gap-3 row wrap">
        <Button
          onClick={() => download(fileNameOf(lesson), new Blob([lessonText(lesson)], { type: "application/json" }))}
        >
          <Download size={16} aria-hidden="true" />
          File
        </Button>
        <Button
          aria-expanded={address !== undefined}
          onClick={() => setLink({ lesson, address: addressOf(linkFragment(lessonContent(lesson))) })}
        >
          <Link size={16} aria-hidden="true" />
          Link
        </Button>
      </div>
      {address === undefined ? null : address.length > LONGEST_LINK ? (
        <FieldProblem>This lesson is too long for a link. Take the file.</FieldProblem>
      ) : (
        <div className="wide" ref={intoView}>
          <LinkField address={address} />
        </div>
      )}
    </>
  );
}

function OpenPoints({ lesson, problems }: Pick<LessonProps, "lesson"> & { readonly problems: readonly string[] }) {
  const open = missingTexts(lesson);
  return (
    <div role="status">
      {problems.map((problem) => (
        <FieldProblem key={problem}>{problem}</FieldProblem>
      ))}
      {open.length === 0 ? null : (
        <details>
          <summary>Still to be written: {open.length}</summary>
          <ul className="points">
            {open.map((point) => (
              <li key={point}>{point}</li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

/** Offers to replace the lesson's run by the open one. The author decides, because the scenes may not fit it. */
function OtherRun({ lesson, onChange }: LessonProps) {
  const services = useServices();
  const [other, setOther] = useState<RunInputs>();
  useEffect(() => {
    let isOver = false;
    void attempt(services, () => otherRun(services, lesson)).then((inputs) => isOver || setOther(inputs));
    return () => {
      isOver = true;
    };
  }, [services, lesson]);
  if (other === undefined) return null;
  return (
    <div className="gap-3 row wrap">
      <p>The run that is open is not the run of this lesson.</p>
      <Button onClick={() => onChange({ ...lesson, inputs: other })}>Use the open run</Button>
    </div>
  );
}

function Editor({ lesson, onChange }: LessonProps) {
  const services = useServices();
  const close = useCloseDialog();
  const sentence = useRef<HTMLTextAreaElement>(null);
  const { plan, problem } = useAnswers(lesson, lesson.scenes);
  const [unkept, setUnkept] = useState<string>();
  useEffect(() => setUnkept(saveLesson(lesson)), [lesson]);
  const { place, scenes } = lesson;
  const scene = scenes[place];
  const begin = () => {
    close();
    services.store.setState({ ownLesson: undefined });
    services.store.getState().notify(`“${lesson.title}” is kept under Lessons. The next scene begins another lesson.`);
  };
  const failed = problem === undefined ? [] : [`The answers cannot be worked out: ${problem}`];
  return (
    <DialogFrame
      title="My lesson"
      description="Each scene stops the run and says one sentence. To add one, close this, go to its instant and choose “Add a scene here”."
      wide="gallery"
      focus={sentence}
    >
      <OtherRun lesson={lesson} onChange={onChange} />
      <div className="editor rows one-column gap-4 tops">
        {scene === undefined ? <p>The lesson has no scene yet.</p> : null}
        <SceneList lesson={lesson} plan={plan} onChange={onChange} />
        {scene === undefined ? null : (
          <SceneForm
            key={place}
            lesson={lesson}
            scene={scene}
            planned={plan?.[place]}
            focus={sentence}
            onScene={(next) => onChange(withScene(lesson, place, next))}
          />
        )}
        <FactsForm lesson={lesson} onChange={onChange} />
      </div>
      <OpenPoints lesson={lesson} problems={[...failed, ...(unkept === undefined ? [] : [unkept])]} />
      {scene === undefined ? null : (
        <div className="gap-3 row wrap">
          <Button kind="main" onClick={() => void playDraft(services, lesson)}>
            <Play size={16} aria-hidden="true" />
            Try it
          </Button>
          <TakeAlong lesson={lesson} />
          <LinkButton onPress={begin}>Begin another lesson</LinkButton>
        </div>
      )}
    </DialogFrame>
  );
}

interface OwnLessonDialogProps {
  /** A change of the lesson before the dialog appears. The dialog then opens again without this property. */
  readonly first?: "addScene" | "takeRun" | undefined;
}

/** The editor for a person's own lesson. */
export default function OwnLessonDialog({ first }: OwnLessonDialogProps) {
  const services = useServices();
  const { store } = services;
  const lesson = useView((state) => state.ownLesson);
  useEffect(() => {
    if (first === undefined) return;
    const prepare = first === "addScene" ? addScene : takeRun;
    void attempt(services, () => prepare(services)).then(() => {
      const { dialog, closeDialog } = store.getState();
      // The dialog has not opened again, so the change has failed, and a notice says why.
      if (dialog?.kind === "ownLesson" && dialog.first !== undefined) closeDialog();
    });
  }, [services, store, first]);
  if (lesson === undefined || first !== undefined) return null;
  return <Editor lesson={lesson} onChange={(ownLesson) => store.setState({ ownLesson })} />;
}
