/** The import step that asks for a file's columns, and for a text file's separator and encoding. */
import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import type { DataFileOptions } from "../../../../data/importing/fileReading.ts";
import { pickParseOptions } from "../../../../data/importing/parseOptions.ts";
import { BINARY_EXTENSION, fileExtension } from "../../../../data/readers/fileExtension.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { InputField } from "../../shared/controls/InputField.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { ENCODINGS } from "./encodings.ts";

const MAX_LISTED_COLUMNS = 12;

/** Separators between the cells of a text file. With the empty choice, the separator is found automatically. */
const SEPARATORS = [
  { value: "", label: "auto-detect" },
  { value: ",", label: "commas" },
  { value: ";", label: "semicolons" },
  { value: "\t", label: "tabs" },
  { value: " ", label: "spaces" },
  { value: "|", label: "bars" },
];
const CONTENTS = [
  { value: "", label: "auto-detect" },
  { value: "vectors", label: "read them from the file" },
  { value: "texts", label: "embed the file’s texts" },
] as const;
const ENCODING_CHOICES = [{ value: "", label: "UTF-8, or by byte order mark" }, ...ENCODINGS];

/** Replaces command-line option names in an error message with this form's field labels. */
function replaceCliOptions(message: string): string {
  return message
    .replaceAll("--vector-columns", "Vectors:")
    .replaceAll("--text-column", "Texts:")
    .replaceAll("--id-column", "Ids:");
}

interface ColumnFormProps {
  /** The error that opened the form, or undefined if the user opened it. */
  readonly problem: string | undefined;
  readonly file: string;
  readonly columns: readonly string[];
  readonly parseOptions: DataFileOptions;
  readonly backLabel: string;
  readonly onRead: (choices: DataFileOptions) => void;
  readonly onBack: () => void;
}

export function ColumnForm({ problem, file, columns, parseOptions, backLabel, onRead, onBack }: ColumnFormProps) {
  const listId = useId();
  const onlyColumn = columns.length === 1 ? columns[0] : undefined;
  const [vectors, setVectors] = useState(parseOptions.vectorColumns ?? onlyColumn ?? "");
  const [texts, setTexts] = useState(parseOptions.textColumn ?? "");
  const [content, setContent] = useState<(typeof CONTENTS)[number]["value"]>(parseOptions.content ?? "");
  const embedsTexts = content === "texts";
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  const [ids, setIds] = useState(parseOptions.idColumn ?? "");
  const [separator, setSeparator] = useState(parseOptions.separator ?? "");
  const [encoding, setEncoding] = useState(parseOptions.encoding ?? "");
  const extension = fileExtension(file.replace(/\.gz$/i, ""));
  const isText = !BINARY_EXTENSION.test(extension);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const { sample, leavesOutNonFinite, embedder, queryEmbedder, textVersion } = parseOptions;
    onRead({
      ...pickParseOptions({ sample, leavesOutNonFinite, embedder, queryEmbedder, textVersion }),
      ...(content === "" ? {} : { content }),
      ...(texts.trim() === "" ? {} : { textColumn: texts.trim() }),
      ...(separator === "" ? {} : { separator }),
      ...(encoding === "" ? {} : { encoding }),
      ...(ids.trim() === "" ? {} : { idColumn: ids.trim() }),
      ...(vectors.trim() === "" || embedsTexts ? {} : { vectorColumns: vectors.trim() }),
    });
  };
  const moreSuffix = columns.length > MAX_LISTED_COLUMNS ? `, and ${columns.length - MAX_LISTED_COLUMNS} more` : "";
  const problemListsColumns = columns.every((column) => problem?.includes(column));
  return (
    <form className="stack gap-3" onSubmit={submit}>
      {problem === undefined ? null : <FieldError>{replaceCliOptions(problem)}</FieldError>}
      {problemListsColumns ? null : (
        <p className="note">
          The file has {columns.slice(0, MAX_LISTED_COLUMNS).join(", ")}
          {moreSuffix}.
        </p>
      )}
      <datalist id={listId}>
        {columns.map((column) => (
          <option key={column} value={column} />
        ))}
      </datalist>
      <SelectField label="Source of the vectors" value={content} choices={CONTENTS} onChoose={setContent} />
      {embedsTexts ? null : (
        <InputField
          label="Vectors: a column or field, or a range such as A-B"
          ref={field}
          spellCheck={false}
          list={listId}
          value={vectors}
          onText={setVectors}
        />
      )}
      <InputField
        label={`Texts: a column or field${embedsTexts ? ", or several such as A+B" : ""} (leave empty to detect)`}
        ref={embedsTexts ? field : null}
        spellCheck={false}
        list={listId}
        value={texts}
        onText={setTexts}
      />
      <InputField
        label="Ids: a column or field (leave empty to detect)"
        spellCheck={false}
        list={listId}
        value={ids}
        onText={setIds}
      />
      {isText && !/json|sql/.test(extension) ? (
        <SelectField label="Delimiter" value={separator} choices={SEPARATORS} onChoose={setSeparator} />
      ) : null}
      {isText ? (
        <SelectField label="Encoding" value={encoding} choices={ENCODING_CHOICES} onChoose={setEncoding} />
      ) : null}
      <div className="flex wrap push-right">
        <Button onClick={onBack}>{backLabel}</Button>
        <Button type="submit" kind="main">
          Apply
        </Button>
      </div>
    </form>
  );
}
