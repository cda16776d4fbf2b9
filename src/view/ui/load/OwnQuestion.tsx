import { NO_MODEL } from "../../../data/query.ts";
import type { DatasetItem, LoadedData } from "../../../model/protocol/dataset.ts";
import { questionLike } from "../../page/questions.ts";
import { useView } from "../appContext.ts";
import { FieldProblem } from "../controls/Field.tsx";
import { RowFinder } from "./RowFinder.tsx";

/** The search in a person's own vectors. It is by item, because words cannot be turned into such a vector. */
export default function OwnQuestion({ data, wanted }: { readonly data: LoadedData; readonly wanted: number }) {
  const ask = useView((state) => state.ask);
  const isOpen = useView(({ question }) => question.vector !== undefined);
  const problem = useView(({ question }) => question.problem);
  const choose = ({ id, drafts }: DatasetItem) => {
    const draft = drafts[0];
    if (draft !== undefined) ask(questionLike({ id, payload: draft.payload, values: draft.embedding }));
  };
  return (
    <div className="rows">
      <RowFinder data={data} label="Search with an item" showsFirst={!isOpen} wanted={wanted} onChoose={choose} />
      {problem === undefined ? null : <FieldProblem>{problem}</FieldProblem>}
      {isOpen ? null : (
        <>
          <p className="note">Ask all replicas what is near it, and see where their answers differ.</p>
          <p className="note">{NO_MODEL}</p>
        </>
      )}
    </div>
  );
}
