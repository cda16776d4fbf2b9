/** Opens the dialog that maps these settings to their equivalents in real databases. */
import { Database } from "lucide-react";
import { Button } from "../../../shared/controls/Button.tsx";
import { useViewState } from "../../../shared/hooks/appContext.ts";

export function DatabasesButton() {
  const openDialog = useViewState((state) => state.openDialog);
  return (
    <Button onClick={() => openDialog({ kind: "databases" })}>
      <Database size={16} aria-hidden="true" />
      Equivalent database settings…
    </Button>
  );
}
