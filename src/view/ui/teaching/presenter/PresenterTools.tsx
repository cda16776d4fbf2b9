/** The buttons that every presentation has: below a lesson's slides, or else in the toolbar. */
import { NotebookText, QrCodeIcon, X } from "lucide-react";
import type { ReactNode } from "react";
import { showsSlides } from "../../../store/lessons/lessonText.ts";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { openLecturerWindow } from "./presentationLifecycle.ts";
import { handlePresenterInput } from "./presenterActions.ts";

export default function PresenterTools(): ReactNode {
  const services = useServices();
  const lectureId = useViewState(({ lecture }) => lecture?.id);
  const hasClassSession = useViewState(({ lecture }) => lecture?.classSession !== undefined);
  const hasKeys = useViewState(showsSlides);
  return (
    <>
      {hasClassSession ? (
        <IconButton
          name="Show the join code"
          title={`Show the join code${hasKeys ? " (S)" : ""}`}
          Icon={QrCodeIcon}
          onClick={() => handlePresenterInput(services, "code")}
        />
      ) : null}
      <IconButton
        name="Open the lecturer’s window"
        title={`The lecturer’s window${hasKeys ? " (L)" : ""}`}
        Icon={NotebookText}
        onClick={() => lectureId !== undefined && void openLecturerWindow(lectureId)}
      />
      <IconButton
        name="End the presentation"
        title="End the presentation (Escape)"
        Icon={X}
        onClick={() => services.store.getState().stopPresenting()}
      />
    </>
  );
}
