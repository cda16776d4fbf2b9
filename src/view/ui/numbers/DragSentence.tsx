/** The question of the open drag with its numbers. The page's headline answers it once one of them is moved. */
import { piecesOfQuestion } from "../../../data/scenarios/dragRuns.ts";
import { putNumbersBack } from "../../page/ownRun.ts";
import { movedDrag } from "../../store/dragging.ts";
import { useServices, useView } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { useRootMark } from "../rootMark.ts";
import { DragNumber } from "./DragNumber.tsx";

/** The line below the question: how to begin, and then the way back. */
function Below({ isSeveral }: { readonly isSeveral: boolean }) {
  const services = useServices();
  const isMoved = useView((state) => movedDrag(state) !== undefined);
  const presents = useView((state) => state.presents);
  const keys = `Keys: < and >${isSeveral ? ", N for the other number" : ""}.`;
  const hint = presents ? keys : `Drag ${isSeveral ? "a" : "the"} number.`;
  return (
    <p className="drag-below small quiet">
      {isMoved ? <LinkButton onPress={() => putNumbersBack(services)}>Back to the run as it was</LinkButton> : hint}
    </p>
  );
}

export function DragSentence() {
  const drag = useView(({ dragging }) => dragging?.drag);
  // Tests and measurements wait for this mark, which comes with the picture of a value.
  useRootMark(
    "preview",
    useView(({ preview }) => preview),
  );
  if (drag === undefined) return null;
  return (
    <div className="drag">
      <p className="drag-question strong">
        {piecesOfQuestion(drag).map((piece) =>
          typeof piece === "string" ? piece : <DragNumber key={piece} at={piece} />,
        )}
      </p>
      <Below isSeveral={drag.numbers.length > 1} />
    </div>
  );
}
