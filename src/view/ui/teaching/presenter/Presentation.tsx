/** Runs a presentation. A lesson gets slides, and any other run keeps the ordinary screen, enlarged. */
import { type ReactNode, useEffect } from "react";
import { showsSlides } from "../../../store/lessons/lessonText.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { CustomerSummary } from "./CustomerSummary.tsx";
import { JoinScreen } from "./JoinCode.tsx";
import { handlePresenterInput } from "./presenterActions.ts";
import { Slides } from "./Slides.tsx";
import { usePresentation } from "./usePresentation.ts";
import "./enlargedScreen.css";

export default function Presentation(): ReactNode {
  const services = useServices();
  const hasSlides = useViewState(showsSlides);
  const lecture = usePresentation();
  const { isBlack = false, room: classSession = null } = lecture ?? {};
  const isCovered = isBlack || classSession?.showsCode === true;
  // Keep the focus out of the page while the black screen or QR code covers it.
  useEffect(() => {
    const parts = isCovered ? document.querySelectorAll(".app-bar, .app-stage, .app-time") : [];
    for (const part of parts) part.setAttribute("inert", "");
    return () => {
      for (const part of parts) part.removeAttribute("inert");
    };
  }, [isCovered]);
  return (
    <>
      {hasSlides ? <Slides lecture={lecture} isCovered={isCovered} /> : null}
      {hasSlides || isCovered || classSession === null ? null : <CustomerSummary classSession={classSession} />}
      {classSession?.showsCode === true && !isBlack ? <JoinScreen classSession={classSession} /> : null}
      {isBlack ? (
        <button
          type="button"
          className="present-black no-focus-ring"
          aria-label="The screen is black. Show the lecture again."
          onClick={() => handlePresenterInput(services, "black")}
        />
      ) : null}
    </>
  );
}
