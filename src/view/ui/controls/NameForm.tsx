import { useState } from "react";
import { Button } from "./Button.tsx";

const LONGEST_NAME = 80;

interface NameFormProps {
  readonly name: string;
  /** The name of the field for screen readers, which says what is renamed. */
  readonly label: string;
  readonly className: string;
  /** Called with the new name, or with undefined if the person entered none. */
  readonly onDone: (name: string | undefined) => void;
}

/** A small form that replaces a name while a person changes it. */
export function NameForm({ name, label, className, onDone }: NameFormProps) {
  const [typed, setTyped] = useState(name);
  return (
    <form
      className={className}
      onSubmit={(event) => {
        event.preventDefault();
        onDone(typed.trim() === "" ? undefined : typed.trim());
      }}
    >
      <input
        className="field-input"
        aria-label={label}
        value={typed}
        maxLength={LONGEST_NAME}
        // biome-ignore lint/a11y/noAutofocus: the person has just asked to type here
        autoFocus
        onChange={({ target }) => setTyped(target.value)}
      />
      <Button type="submit">Rename</Button>
    </form>
  );
}
