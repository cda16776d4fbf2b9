import { Trash2 } from "lucide-react";
import { useState } from "react";
import { Button } from "./Button.tsx";

interface DeleteButtonProps {
  /** The thing to delete, such as "scene 2". */
  readonly itemName: string;
  readonly onDelete: () => void;
}

/** A button that deletes something when it is pressed a second time. */
export function DeleteButton({ itemName, onDelete }: DeleteButtonProps) {
  const [isConfirming, setConfirming] = useState(false);
  return (
    <Button
      kind={isConfirming ? undefined : "icon"}
      aria-label={isConfirming ? `Really delete ${itemName}` : `Delete ${itemName}`}
      onClick={() => (isConfirming ? onDelete() : setConfirming(true))}
      onBlur={() => setConfirming(false)}
    >
      <Trash2 size={16} aria-hidden="true" />
      {isConfirming ? "Really?" : null}
    </Button>
  );
}
