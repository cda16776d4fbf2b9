/** The buttons that copy the table's link and its Markdown. If the browser refuses, the text appears in a field. */
import { Check, Copy, Link } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { DrillTable } from "../../../data/drill/drillTypes.ts";
import { Button } from "../controls/Button.tsx";
import { copyToClipboard } from "../controls/clipboard.ts";
import { buildDrillMarkdown, buildDrillUrl, type Searches } from "./shareDrill.ts";

const FORMATS = [
  { label: "Copy link", noun: "link", Icon: Link, build: buildDrillUrl },
  { label: "Copy as Markdown", noun: "Markdown", Icon: Copy, build: buildDrillMarkdown },
] as const;

type Format = (typeof FORMATS)[number];

interface CopyButtonsProps {
  readonly table: DrillTable;
  readonly searches: Searches;
}

interface Attempt extends CopyButtonsProps {
  readonly format: Format;
  /** The text, if the browser refused to copy it. */
  readonly refused?: string;
}

function selectText(field: HTMLTextAreaElement | null): void {
  field?.focus();
  field?.select();
}

export function CopyButtons({ table, searches }: CopyButtonsProps): ReactNode {
  const [attempt, setAttempt] = useState<Attempt>();
  const copy = async (format: Format): Promise<void> => {
    const text = format.build(table, searches);
    try {
      await copyToClipboard(text);
      setAttempt({ format, table, searches });
    } catch {
      setAttempt({ format, table, searches, refused: text });
    }
  };
  // The tick disappears when the clipboard no longer matches the table.
  const isCurrent = attempt?.table === table && attempt.searches === searches;
  const copied = isCurrent && attempt.refused === undefined ? attempt.format : undefined;
  return (
    <>
      {FORMATS.map((format) => {
        const Icon = format === copied ? Check : format.Icon;
        return (
          <Button key={format.label} onClick={() => void copy(format)}>
            <Icon size={16} aria-hidden="true" />
            <span className="drill-copy" data-copied={format === copied ? "" : undefined}>
              {format.label}
            </span>
          </Button>
        );
      })}
      <span className="only-read" role="status">
        {copied === undefined ? "" : `Copied the ${copied.noun}.`}
      </span>
      {attempt?.refused === undefined ? null : (
        <label className="drill-refused rows gap-1 small">
          The browser blocked copying. Copy the {attempt.format.noun} from this field.
          <textarea
            key={attempt.refused}
            ref={selectText}
            className="field-input mono"
            readOnly
            value={attempt.refused}
          />
        </label>
      )}
    </>
  );
}
