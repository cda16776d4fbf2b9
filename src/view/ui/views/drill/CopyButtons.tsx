/** The buttons that copy the table's link and its Markdown. If the browser refuses, the text appears in a field. */
import { Check, Copy, Link } from "lucide-react";
import { type ReactNode, useState } from "react";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { copyToClipboard } from "../../shared/controls/clipboard.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import { getDrillSession } from "./drillSession.ts";
import { buildDrillMarkdown, buildDrillUrl } from "./shareDrill.ts";

const FORMATS = [
  { label: "Copy link", noun: "link", Icon: Link, build: buildDrillUrl },
  { label: "Copy as Markdown", noun: "Markdown", Icon: Copy, build: buildDrillMarkdown },
] as const;

type Format = (typeof FORMATS)[number];

function selectText(field: HTMLTextAreaElement | null): void {
  field?.focus();
  field?.select();
}

export function CopyButtons({ table }: { readonly table: DrillTable }): ReactNode {
  const drill = getDrillSession(useServices());
  /** Confirmed until the pointer or the focus leaves the button. */
  const [copiedFormat, setCopiedFormat] = useState<Format>();
  const [refused, setRefused] = useState<{ readonly noun: string; readonly text: string }>();
  const copy = async (format: Format): Promise<void> => {
    const text = format.build(table, drill.store.getState());
    try {
      await copyToClipboard(text);
      setCopiedFormat(format);
      setRefused(undefined);
    } catch {
      setRefused({ noun: format.noun, text });
    }
  };
  const forget = (): void => setCopiedFormat(undefined);
  return (
    <>
      {FORMATS.map((format) => {
        const Icon = format === copiedFormat ? Check : format.Icon;
        return (
          <Button key={format.label} onClick={() => void copy(format)} onBlur={forget} onPointerLeave={forget}>
            <Icon size={16} aria-hidden="true" />
            <span className="drill-copy" data-copied={format === copiedFormat ? "" : undefined}>
              {format.label}
            </span>
          </Button>
        );
      })}
      <span className="sr-only" role="status">
        {copiedFormat === undefined ? "" : `Copied the ${copiedFormat.noun}.`}
      </span>
      {refused === undefined ? null : (
        <label className="drill-refused stack gap-1 small">
          The browser blocked copying. Copy the {refused.noun} from this field.
          <textarea key={refused.text} ref={selectText} className="field-input mono" readOnly value={refused.text} />
        </label>
      )}
    </>
  );
}
