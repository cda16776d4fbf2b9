import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import { BINARY_ENDING, endingOf } from "../../../data/readers/endings.ts";
import { choicesIn, type FileChoices } from "../../../model/protocol/dataset.ts";
import { Button } from "../controls/Button.tsx";
import { FieldProblem } from "../controls/Field.tsx";
import { InputField } from "../controls/InputField.tsx";
import { SelectField } from "../controls/SelectField.tsx";

const NAMED = 12;

/** Separators between the cells of a text file. With the empty choice, the separator is found automatically. */
const SEPARATORS = [
  { value: "", label: "as found" },
  { value: ",", label: "commas" },
  { value: ";", label: "semicolons" },
  { value: "\t", label: "tabs" },
  { value: " ", label: "spaces" },
  { value: "|", label: "bars" },
];
const ENCODINGS = [
  { value: "", label: "UTF-8, or as its mark says" },
  { value: "windows-1252", label: "Western Europe (Windows-1252)" },
  { value: "windows-1250", label: "Central Europe (Windows-1250)" },
  { value: "windows-1251", label: "Cyrillic (Windows-1251)" },
  { value: "shift_jis", label: "Japanese (Shift JIS)" },
  { value: "gb18030", label: "Chinese (GB 18030)" },
  { value: "euc-kr", label: "Korean (EUC-KR)" },
  { value: "utf-16le", label: "UTF-16 without a mark" },
];

/** The message with the names of fields in this form instead of options of the command line. */
function inThisForm(message: string): string {
  return message.replaceAll("--vector-columns", "Vectors:").replaceAll("--id-column", "Ids:");
}

interface ColumnFormProps {
  /** The reason why the form is shown; undefined when the person opened it. */
  readonly problem: string | undefined;
  readonly file: string;
  /** Names of the file's columns; empty if the problem is the file's encoding. */
  readonly columns: readonly string[];
  readonly choices: FileChoices;
  readonly backLabel: string;
  readonly onRead: (choices: FileChoices) => void;
  readonly onBack: () => void;
}

/** Asks for the columns of a file, and for the separator and the encoding of a text file. */
export function ColumnForm({ problem, file, columns, choices, backLabel, onRead, onBack }: ColumnFormProps) {
  const listId = useId();
  const only = columns.length === 1 ? columns[0] : undefined;
  const [vectors, setVectors] = useState(choices.vectorColumns ?? only ?? "");
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  const [ids, setIds] = useState(choices.idColumn ?? "");
  const [separator, setSeparator] = useState(choices.separator ?? "");
  const asksEncoding = problem !== undefined && columns.length === 0;
  const [encoding, setEncoding] = useState(choices.encoding ?? (asksEncoding ? "windows-1252" : ""));
  const ending = endingOf(file.replace(/\.gz$/i, ""));
  const isText = asksEncoding || !BINARY_ENDING.test(ending);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const { sample, leavesOutNonFinite } = choices;
    onRead({
      ...choicesIn({ sample, leavesOutNonFinite }),
      ...(separator === "" ? {} : { separator }),
      ...(encoding === "" ? {} : { encoding }),
      ...(ids.trim() === "" ? {} : { idColumn: ids.trim() }),
      ...(vectors.trim() === "" ? {} : { vectorColumns: vectors.trim() }),
    });
  };
  const more = columns.length > NAMED ? `, and ${columns.length - NAMED} more` : "";
  const isSaid = columns.every((column) => problem?.includes(column));
  return (
    <form className="rows gap-3" onSubmit={submit}>
      {problem === undefined ? null : <FieldProblem>{inThisForm(problem)}</FieldProblem>}
      {isSaid ? null : (
        <p className="note">
          The file has {columns.slice(0, NAMED).join(", ")}
          {more}.
        </p>
      )}
      <datalist id={listId}>
        {columns.map((column) => (
          <option key={column} value={column} />
        ))}
      </datalist>
      <InputField
        label="Vectors: one column or field, or the first and the last as A-B"
        ref={field}
        spellCheck={false}
        list={listId}
        value={vectors}
        onText={setVectors}
      />
      <InputField
        label="Ids: a column or field (empty: as found)"
        spellCheck={false}
        list={listId}
        value={ids}
        onText={setIds}
      />
      {isText && !/json|sql/.test(ending) ? (
        <SelectField label="Separator between cells" value={separator} choices={SEPARATORS} onChoose={setSeparator} />
      ) : null}
      {isText ? <SelectField label="Encoding" value={encoding} choices={ENCODINGS} onChoose={setEncoding} /> : null}
      <div className="line wrap last">
        <Button onClick={onBack}>{backLabel}</Button>
        <Button type="submit" kind="main">
          Read these
        </Button>
      </div>
    </form>
  );
}
