import { FolderOpen } from "lucide-react";
import { type Ref, useId } from "react";

interface FileButtonProps {
  readonly label: string;
  readonly isMain?: boolean;
  readonly ref?: Ref<HTMLInputElement>;
  readonly onFile: (file: File) => void;
}

/** A button that lets a person choose a file of any name. */
export function FileButton({ label, isMain = false, ref, onFile }: FileButtonProps) {
  const id = useId();
  return (
    <div>
      <label className="button" data-kind={isMain ? "main" : undefined} htmlFor={id}>
        <FolderOpen size={16} aria-hidden="true" />
        {label}
      </label>
      <input
        id={id}
        ref={ref}
        className="only-read"
        type="file"
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) onFile(file);
          // An emptied field also reports a file that a person has corrected and chooses again.
          target.value = "";
        }}
      />
    </div>
  );
}
