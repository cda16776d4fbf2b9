import { Trash2 } from "lucide-react";
import { useState } from "react";
import { Button } from "./Button.tsx";

interface DeleteButtonProps {
  /** The thing to delete, such as "scene 2". */
  readonly what: string;
  readonly onDelete: () => void;
}

/** A button that deletes something when it is pressed a second time. */
export function DeleteButton({ what, onDelete }: DeleteButtonProps) {
  const [isSure, setSure] = useState(false);
  return (
    <Button
      kind={isSure ? undefined : "icon"}
      aria-label={isSure ? `Really delete ${what}` : `Delete ${what}`}
      onClick={() => (isSure ? onDelete() : setSure(true))}
      onBlur={() => setSure(false)}
    >
      <Trash2 size={16} aria-hidden="true" />
      {isSure ? "Really?" : null}
    </Button>
  );
}
