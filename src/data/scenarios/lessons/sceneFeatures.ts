/** Checks that a lesson's cluster supports the picture, the measures and the exercise of a scene. */

import type { Feature } from "../../../model/protocol/config/featureTable.ts";
import { FEATURE_OF_DIAGRAM, isDiagramName } from "../../../model/protocol/lessons/diagrams.ts";
import { LOG_MEASURES } from "../../../model/protocol/lessons/lessonScenes.ts";
import { findFirstProblem, type JsonPath, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import { findFeatureProblem, type ScenarioShape } from "../validation/unsupportedFeatures.ts";
import type { MeasureFile, SceneFile } from "./sceneSchema.ts";

function featureOfMeasure(measureName: MeasureFile["of"]): Feature | undefined {
  if (measureName === "inSync" || measureName === "uncleanElections" || measureName === "oneInSync")
    return "controller";
  return LOG_MEASURES.some((name) => name === measureName) ? "logs" : undefined;
}

export function findSceneFeatureProblem(
  path: JsonPath,
  { picture, turn, ask }: SceneFile,
  measures: readonly (readonly [JsonPath, MeasureFile])[],
  file: ScenarioShape,
): ScenarioProblem | undefined {
  const diagram = picture !== undefined && isDiagramName(picture) ? FEATURE_OF_DIAGRAM[picture] : undefined;
  return (
    (diagram &&
      findFeatureProblem(diagram, file, [...path, "picture"], `Choose another picture instead of "${picture}".`)) ??
    findFirstProblem(measures, ([measurePath, { of }]) => {
      const feature = featureOfMeasure(of);
      return (
        feature &&
        findFeatureProblem(feature, file, [...measurePath, "of"], `Choose another measure instead of "${of}".`)
      );
    }) ??
    (turn && findFeatureProblem("phoneRuns", file, [...path, "turn"], "Remove the exercise.")) ??
    (ask?.drag?.picture &&
      findFeatureProblem("spacetime", file, [...path, "ask", "drag", "picture"], "Remove the picture."))
  );
}
