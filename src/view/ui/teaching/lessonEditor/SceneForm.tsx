import type { RefObject } from "react";
import { nameOf, replicaIds } from "../../../../base/ids.ts";
import { seconds, toSeconds } from "../../../../base/units.ts";
import type { PlannedScene, Scene } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { type LessonDraft, retimeScene } from "../../../store/lessons/lessonDraft.ts";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { TextField } from "./fields.tsx";
import { QuestionForm } from "./QuestionForm.tsx";

interface SceneFormProps {
  readonly lesson: LessonDraft;
  readonly scene: Scene;
  readonly plannedScene: PlannedScene | undefined;
  readonly focus: RefObject<HTMLTextAreaElement | null>;
  readonly onScene: (scene: Scene) => void;
}

const MAX_SCENE_TIME_SECONDS = 1_000_000;

const SPEEDS = [
  { value: "0.05", label: "1/20: shows every message" },
  { value: "0.25", label: "1/4" },
  { value: "1", label: "1×: real time" },
  { value: "10", label: "10×" },
  { value: "100", label: "100×" },
];

/** Edits one scene: its sentence, time, speed, question and notes. */
export function SceneForm({ lesson, scene, plannedScene, focus, onScene }: SceneFormProps) {
  const at = typeof scene.at === "number" ? scene.at : plannedScene?.at;
  const number = lesson.place + 1;
  const replicas = replicaIds(lesson.inputs.config.cluster.replicaCount);
  const speed = String(scene.speed);
  return (
    <section className="editor-one stack gap-3" aria-label={`Scene ${number}`}>
      <h3 className="bold">Scene {number}</h3>
      <TextField
        label="Sentence"
        lines={2}
        focus={focus}
        value={scene.say}
        onText={(say) => onScene({ ...scene, say })}
      />
      {at === undefined ? null : (
        <NumberField
          range={{ label: "Time", unit: "s", min: 0, max: MAX_SCENE_TIME_SECONDS }}
          value={toSeconds(at)}
          onValue={(value) => onScene(retimeScene(scene, at, seconds(value)))}
        />
      )}
      <div className="auto-columns stack gap-3 items-end">
        <SelectField
          label="Replica to highlight"
          value={scene.look === undefined ? "none" : nameOf(scene.look)}
          choices={["none", ...replicas.map(nameOf)]}
          onChoose={(name) => onScene({ ...scene, look: replicas.find((id) => nameOf(id) === name) })}
        />
        <SelectField
          label="Speed from here"
          value={speed}
          choices={
            SPEEDS.some(({ value }) => value === speed) ? SPEEDS : [{ value: speed, label: `${speed}×` }, ...SPEEDS]
          }
          onChoose={(choice) => onScene({ ...scene, speed: Number(choice) })}
        />
      </div>
      <QuestionForm
        lesson={lesson}
        scene={scene}
        plannedScene={plannedScene}
        onAsk={(ask) => onScene({ ...scene, ask })}
      />
      <TextField
        label="Lecturer’s notes"
        lines={2}
        value={scene.notes}
        onText={(notes) => onScene({ ...scene, notes })}
      />
    </section>
  );
}
