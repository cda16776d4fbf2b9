/** Closes a view that replaces the stage. */
import { X } from "lucide-react";
import type { ReactNode } from "react";
import { useViewState } from "../hooks/appContext.ts";
import { IconButton } from "./IconButton.tsx";

export function CloseViewButton(): ReactNode {
  const openView = useViewState((state) => state.openView);
  return <IconButton name="Back to the cluster" Icon={X} size={20} onClick={() => openView("stage")} />;
}
