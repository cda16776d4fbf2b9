import { useState } from "react";
import { Button } from "./Button.tsx";

const MAX_NAME_LENGTH = 80;

interface RenameFormProps {
  readonly name: string;
  /** The name of the field for screen readers, which says what is renamed. */
  readonly label: string;
  readonly className: string;
  /** Called with the new name, or with undefined if the field is empty. */
  readonly onDone: (name: string | undefined) => void;
}

export function RenameForm({ name, label, className, onDone }: RenameFormProps) {
  const [draft, setDraft] = useState(name);
  return (
    <form
      className={className}
      onSubmit={(event) => {
        event.preventDefault();
        onDone(draft.trim() === "" ? undefined : draft.trim());
      }}
    >
      <input
        className="field-input"
        aria-label={label}
        value={draft}
        maxLength={MAX_NAME_LENGTH}
        // biome-ignore lint/a11y/noAutofocus: the user has just asked to type here
        autoFocus
        onChange={({ target }) => setDraft(target.value)}
      />
      <Button type="submit">Rename</Button>
    </form>
  );
}
