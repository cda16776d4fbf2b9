import { useEffect, useRef } from "react";
import { interruptRun, resumeRun } from "../../../controllers/timeline/playback.ts";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";

/**
 * Pauses the run while a dialog is open, so that its rows do not move, and resumes it afterwards. Returns a function
 * that closes the dialog and leaves the run paused.
 */
export function usePausedRun(): () => void {
  const services = useServices();
  const close = useCloseDialog();
  const shouldResume = useRef(true);
  useEffect(() => {
    const interruption = interruptRun(services);
    return () => {
      if (shouldResume.current) void resumeRun(services, interruption);
    };
  }, [services]);
  return () => {
    shouldResume.current = false;
    close();
  };
}
