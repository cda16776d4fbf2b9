import { ChevronDown, ChevronRight } from "lucide-react";
import { type ReactNode, useId, useRef } from "react";
import { flushSync } from "react-dom";
import { useOpenSections } from "./useOpenSections.ts";

interface SettingsSectionProps {
  readonly title: string;
  /** The current values in a few words, shown while the section is folded. */
  readonly summary: ReactNode;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

/** A section that folds into one row. Its fields stay mounted, so drafts survive and the palette finds their labels. */
export function SettingsSection({ title, summary, startsOpen = false, children }: SettingsSectionProps): ReactNode {
  const id = useId();
  const section = useRef<HTMLElement>(null);
  const [openSections, setOpenSections] = useOpenSections();
  const isOpen = openSections[title] ?? startsOpen;
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  const toggle = (): void => {
    flushSync(() => setOpenSections({ [title]: !isOpen }));
    section.current?.scrollIntoView({ block: "nearest" });
  };
  return (
    <section ref={section} className="border-below" aria-labelledby={id} data-section={title}>
      <h3>
        <button
          type="button"
          className="settings-toggle row full-width"
          aria-expanded={isOpen}
          aria-controls={`${id}-fields`}
          onClick={toggle}
        >
          <Chevron size={18} aria-hidden="true" />
          <span className="settings-title strong" id={id}>
            {title}
          </span>{" "}
          {isOpen ? null : <span className="settings-summary grow regular muted text-right two-lines">{summary}</span>}
        </button>
      </h3>
      <div id={`${id}-fields`} hidden={!isOpen}>
        <div className="settings-fields stack one-column">{children}</div>
      </div>
    </section>
  );
}
