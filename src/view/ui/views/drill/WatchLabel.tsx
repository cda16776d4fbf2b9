/** The label of a button that opens a run on the stage, or downloads a run that is too large for it. */
import { Download, Play } from "lucide-react";
import type { ReactNode } from "react";

export function WatchLabel({ isWatchable }: { readonly isWatchable: boolean }): ReactNode {
  const Icon = isWatchable ? Play : Download;
  return (
    <>
      <Icon className="drill-sign" size={12} fill={isWatchable ? "currentColor" : "none"} aria-hidden="true" />
      {isWatchable ? "Watch" : "Download"}
    </>
  );
}
