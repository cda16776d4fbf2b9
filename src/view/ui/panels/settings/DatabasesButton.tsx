import { Database } from "lucide-react";
import { useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";

/** A button that opens a dialog with the names of these settings in known databases. */
export function DatabasesButton() {
  const openDialog = useView((state) => state.openDialog);
  return (
    <Button onClick={() => openDialog({ kind: "databases" })}>
      <Database size={16} aria-hidden="true" />
      These settings in your database …
    </Button>
  );
}
