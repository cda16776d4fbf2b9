import "./editor.css";
import { Download, Link, Play } from "lucide-react";
import { useCallback, useEffect, useRef, useState } from "react";
import { linkFragment } from "../../../../data/link/link.ts";
import type { LessonMetadata } from "../../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { StoredLesson } from "../../../storage/lessonStorage.ts";
import { markUnfinishedLesson } from "../../../storage/unfinishedLesson.ts";
import { type LessonDraft, listMissingTexts, withScene } from "../../../store/lessons/lessonDraft.ts";
import { whyLinkIsRefused } from "../../files/scenarios/linkRefusal.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { download } from "../../shared/controls/download.ts";
import { FieldError } from "../../shared/controls/Field.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { buildShareUrl, LinkField } from "../../shared/controls/LinkField.tsx";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { ActionSelectors } from "./ActionSelectors.tsx";
import { TextField } from "./fields.tsx";
import {
  addScene,
  copyIfChangedElsewhere,
  draftToRunContent,
  draftToScenarioText,
  finishDraft,
  getInputsIfDifferent,
  playDraft,
  readTitle,
  reopenLessonEditor,
  saveLesson,
} from "./lessonDraft.ts";
import { SceneForm } from "./SceneForm.tsx";
import { SceneList } from "./SceneList.tsx";
import { useSceneAnswers } from "./useSceneAnswers.ts";

interface LessonProps {
  readonly lesson: LessonDraft;
  readonly onChange: (lesson: LessonDraft) => void;
}

function MetadataForm({ lesson, onChange }: LessonProps) {
  const { title, metadata } = lesson;
  const setFacts = (parts: Partial<LessonMetadata>) => onChange({ ...lesson, metadata: { ...metadata, ...parts } });
  const minutes = (value: number) =>
    Number.isInteger(value) ? setFacts({ minutes: value }) : "Enter a whole number of minutes.";
  return (
    <section className="stack gap-3" aria-label="Lesson details">
      <h3 className="bold">Lesson details</h3>
      <TextField label="Title" value={title} onText={(text) => onChange({ ...lesson, title: text })} />
      <TextField
        label="Main question"
        lines={2}
        value={metadata.question}
        onText={(question) => setFacts({ question })}
      />
      <NumberField
        range={{ label: "Minutes", unit: "", min: 1, max: 600 }}
        value={metadata.minutes}
        onValue={minutes}
      />
      <TextField label="Takeaway" lines={2} value={metadata.takeHome} onText={(takeHome) => setFacts({ takeHome })} />
      <TextField
        label="Suggested experiment"
        lines={2}
        value={metadata.tryThis}
        onText={(tryThis) => setFacts({ tryThis })}
      />
      <ActionSelectors
        label="The experiment’s first step"
        actions={metadata.firstStep ?? []}
        cluster={lesson.inputs.config.cluster}
        onActions={(actions) => setFacts({ firstStep: actions.length === 0 ? undefined : actions })}
      />
    </section>
  );
}

/** The name of the lesson's file, such as `my-lesson.json`, without characters that some systems forbid. */
function fileNameOf({ title }: LessonDraft): string {
  const name = title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "");
  return `${name === "" ? "lesson" : name}.json`;
}

/** Scrolls to the new link, which may be below the visible part of the dialog. */
function intoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function ExportButtons({ lesson }: Pick<LessonProps, "lesson">) {
  const [linkedLesson, setLinkedLesson] = useState<LessonDraft>();
  // Hide the link once an edit has made it out of date.
  const fragment = linkedLesson === lesson ? linkFragment(draftToRunContent(lesson)) : undefined;
  const refusal = fragment && whyLinkIsRefused(`#${fragment}`, "This lesson");
  return (
    <>
      <div className="gap-3 row wrap">
        <Button
          onClick={() =>
            download(fileNameOf(lesson), new Blob([draftToScenarioText(lesson)], { type: "application/json" }))
          }
        >
          <Download size={16} aria-hidden="true" />
          File
        </Button>
        <Button aria-expanded={fragment !== undefined} onClick={() => setLinkedLesson(lesson)}>
          <Link size={16} aria-hidden="true" />
          Link
        </Button>
      </div>
      {fragment === undefined ? null : refusal !== undefined ? (
        <FieldError>{refusal} Download the file instead.</FieldError>
      ) : (
        <div className="full-width" ref={intoView}>
          <LinkField address={buildShareUrl(fragment)} />
        </div>
      )}
    </>
  );
}

function ProblemList({ lesson, problem }: Pick<LessonProps, "lesson"> & { readonly problem: string | undefined }) {
  const missing = listMissingTexts(lesson);
  return (
    <div role="status">
      {problem === undefined ? null : <FieldError>The answers could not be computed: {problem}</FieldError>}
      {missing.length === 0 ? null : (
        <details>
          <summary>Still missing: {missing.length}</summary>
          <ul className="bullet-list">
            {missing.map((point) => (
              <li key={point}>{point}</li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

/** Offers to replace the lesson's run with the open run. The author must confirm, because the scenes may not fit. */
function ReplaceRunPrompt({ lesson, onChange }: LessonProps) {
  const services = useServices();
  const [otherRun, setOther] = useState<RunInputs>();
  useEffect(() => {
    let isOver = false;
    void notifyOnError(services, () => getInputsIfDifferent(services, lesson)).then(
      (inputs) => isOver || setOther(inputs),
    );
    return () => {
      isOver = true;
    };
  }, [services, lesson]);
  if (otherRun === undefined) return null;
  return (
    <div className="gap-3 row wrap">
      <p>This lesson was written for a different run.</p>
      <Button onClick={() => onChange({ ...lesson, inputs: otherRun })}>Use the current run</Button>
    </div>
  );
}

const COPY_NOTE = "Another tab has changed this lesson. That version stays in Lessons, and you are now editing a copy.";

function Editor({ lesson, onChange }: LessonProps) {
  const services = useServices();
  const sentence = useRef<HTMLTextAreaElement>(null);
  const { plan, problem } = useSceneAnswers(lesson, lesson.scenes);
  const [saveError, setSaveError] = useState<string>();
  const [isCopy, setCopy] = useState(false);
  useEffect(() => {
    const copy = copyIfChangedElsewhere(lesson);
    if (copy === undefined) return setSaveError(saveLesson(lesson));
    setCopy(true);
    onChange(copy);
  }, [lesson, onChange]);
  const storageNote = saveError ?? (isCopy ? COPY_NOTE : undefined);
  const { place, scenes } = lesson;
  const scene = scenes[place];
  return (
    <DialogFrame
      title="My lesson"
      description="Each scene pauses the run and shows one sentence. To add one, close this dialog, go to the right moment and choose Run, then “Add a scene”."
      wide="gallery"
      focus={sentence}
    >
      <ReplaceRunPrompt lesson={lesson} onChange={onChange} />
      <div className="editor stack one-column gap-4 items-start">
        {scene === undefined ? <p>The lesson has no scenes, and is not saved until it has one.</p> : null}
        <SceneList lesson={lesson} plan={plan} onChange={onChange} />
        {scene === undefined ? null : (
          <SceneForm
            key={place}
            lesson={lesson}
            scene={scene}
            plannedScene={plan?.[place]}
            focus={sentence}
            onScene={(next) => onChange(withScene(lesson, place, next))}
          />
        )}
        <MetadataForm lesson={lesson} onChange={onChange} />
      </div>
      <ProblemList lesson={lesson} problem={problem} />
      {scene === undefined ? null : (
        <div className="gap-3 row wrap">
          <Button kind="main" onClick={() => void playDraft(services, lesson)}>
            <Play size={16} aria-hidden="true" />
            Try it
          </Button>
          <ExportButtons lesson={lesson} />
          <LinkButton onPress={() => finishDraft(services, lesson)}>Start a new lesson</LinkButton>
        </div>
      )}
      {storageNote === undefined ? null : (
        <div className="editor-storage frame pad-y-2 pad-x-3" role="alert">
          <FieldError>{storageNote}</FieldError>
        </div>
      )}
    </DialogFrame>
  );
}

interface LessonEditorDialogProps {
  /** An operation to run first. It then reopens the dialog without this prop. */
  readonly initialAction?: "addScene" | "takeRun" | undefined;
}

export default function LessonEditorDialog({ initialAction }: LessonEditorDialogProps) {
  const services = useServices();
  const { store } = services;
  const lesson = useViewState((state) => state.lessonDraft);
  const [unfinished, setUnfinished] = useState<StoredLesson>();
  const prepare = useCallback(
    async (action: typeof addScene | typeof reopenLessonEditor) => {
      setUnfinished(undefined);
      const choice = await action(services);
      const { dialog, closeDialog } = store.getState();
      if (choice) setUnfinished(choice);
      // If the dialog was not reopened, the operation failed and a notice already says why.
      else if (dialog?.kind === "ownLesson" && dialog.first !== undefined) closeDialog();
    },
    [services, store],
  );
  useEffect(() => {
    if (initialAction !== undefined) void prepare(initialAction === "addScene" ? addScene : reopenLessonEditor);
  }, [prepare, initialAction]);
  const beginNew = () => {
    markUnfinishedLesson(undefined);
    void prepare(addScene);
  };
  if (unfinished !== undefined)
    return (
      <DialogFrame
        title="Continue your lesson?"
        description={`You were writing “${readTitle(unfinished.text)}”, which uses a different run. It stays in Lessons if you start a new one.`}
      >
        <div className="buttons">
          <Button kind="main" onClick={() => void prepare(reopenLessonEditor)}>
            Continue with its run
          </Button>
          <Button onClick={beginNew}>Start a new lesson</Button>
        </div>
      </DialogFrame>
    );
  if (lesson === undefined || initialAction !== undefined) return null;
  return <Editor lesson={lesson} onChange={store.getState().editDraft} />;
}
