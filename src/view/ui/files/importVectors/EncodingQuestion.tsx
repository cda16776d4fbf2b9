/** The import step that asks for the encoding of a file that is not UTF-8. */
import { type FormEvent, useEffect, useId, useRef, useState } from "react";
import { Button } from "../../shared/controls/Button.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { ENCODINGS } from "./encodings.ts";

/** What Excel on Windows saves as "CSV" in Western Europe and the Americas. */
const EXCEL_ENCODING = "windows-1252";

interface EncodingQuestionProps {
  /** Names the encoding in which the file could not be read. */
  readonly problem: string;
  readonly onRead: (encoding: string) => void;
  readonly onBack: () => void;
}

export function EncodingQuestion({ problem, onRead, onBack }: EncodingQuestionProps) {
  const questionId = useId();
  const [encoding, setEncoding] = useState(EXCEL_ENCODING);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => button.current?.focus(), []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onRead(encoding);
  };
  return (
    <form className="stack gap-3" onSubmit={submit}>
      <p id={questionId}>
        <strong>Did you save this file with Excel?</strong> {problem} Excel usually saves CSV files in another encoding,
        Windows-1252. If your file comes from a Mac or has another alphabet, choose its encoding from the list.
      </p>
      <SelectField label="Encoding" value={encoding} choices={ENCODINGS} onChoose={setEncoding} />
      <div className="flex wrap push-right">
        <Button onClick={onBack}>Change file</Button>
        <Button type="submit" kind="main" ref={button} aria-describedby={questionId}>
          Read as {ENCODINGS.find(({ value }) => value === encoding)?.name}
        </Button>
      </div>
    </form>
  );
}
