import { along } from "../../layout/geometry.ts";
import type { StageLayout } from "../../layout/stageLayout.ts";
import { placeTag } from "../../layout/wallTag.ts";
import { freshConflict, tagWords } from "../../words/twoTexts.ts";
import { actionById } from "../actions.ts";
import { useServices, useView } from "../appContext.ts";
import { TextMark } from "../conflicts/TextMark.tsx";
import { writerHue } from "../draw/writerHues.ts";
import { performAction } from "../performAction.ts";
import { tagAt } from "./tagStyle.ts";
import "../conflicts/conflicts.css";

/** The mark between two sides of a past cut that both wrote a text of one product. It opens the conflict's view. */
export default function ConflictTag({ layout }: { readonly layout: StageLayout }) {
  const services = useServices();
  const conflict = useView(freshConflict);
  const cluster = useView(({ config }) => config?.cluster);
  const { replicas, taken } = layout;
  const [a, b] = conflict?.texts.map(({ writer }) => replicas.find(({ replicaId }) => replicaId === writer)) ?? [];
  if (conflict === undefined || cluster === undefined || a === undefined || b === undefined) return null;
  const [first, rest] = tagWords(conflict);
  const place = placeTag([[along(a, b, 0.2), along(a, b, 0.8)]], taken);
  if (place === undefined) return null;
  const { style, hasSentence, hasWord } = tagAt(place);
  return (
    <button
      type="button"
      className="stage-tag box small strong unbroken ink digits pad-x-3"
      style={style}
      onClick={() => void performAction(actionById("rules"), services)}
    >
      <TextMark
        payload={conflict.texts[0].payload}
        hues={conflict.texts.map(({ writer }) => writerHue(writer, cluster))}
      />
      <span className={hasWord ? undefined : "only-read"}>
        {first}
        <span className={hasSentence ? undefined : "only-read"}>{rest}</span>
      </span>
    </button>
  );
}
