import { FolderOpen } from "lucide-react";
import { type Ref, useId } from "react";

interface FileButtonProps {
  readonly label: string;
  readonly isPrimary?: boolean;
  readonly ref?: Ref<HTMLInputElement>;
  readonly onFile: (file: File) => void;
}

/** A button that opens a file picker for any file type. */
export function FileButton({ label, isPrimary = false, ref, onFile }: FileButtonProps) {
  const id = useId();
  return (
    <div>
      <label className="button" data-kind={isPrimary ? "main" : undefined} htmlFor={id}>
        <FolderOpen size={16} aria-hidden="true" />
        {label}
      </label>
      <input
        id={id}
        ref={ref}
        className="sr-only"
        type="file"
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) onFile(file);
          // Reset the input so that choosing the same file again, after editing it, fires another change event.
          target.value = "";
        }}
      />
    </div>
  );
}
