import { useEffect, useRef } from "react";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";

/**
 * Pauses the run while a dialog is open, so that its rows do not move, and resumes it afterwards. Returns a function
 * that closes the dialog and leaves the run paused.
 */
export function usePausedRun(): () => void {
  const services = useServices();
  const close = useCloseDialog();
  const shouldResume = useRef(false);
  useEffect(() => {
    const { store, session } = services;
    shouldResume.current = store.getState().isPlaying;
    if (shouldResume.current) void notifyOnError(services, () => session.pause());
    return () => {
      if (shouldResume.current) void notifyOnError(services, () => session.play());
    };
  }, [services]);
  return () => {
    shouldResume.current = false;
    close();
  };
}
