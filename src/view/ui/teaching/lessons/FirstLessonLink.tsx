import { useEffect } from "react";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { type AppServices, useServices } from "../../shared/hooks/appContext.ts";
import { FIRST_LESSON_INPUT, takeEarlyInput } from "../../shared/startup/earlyInput.ts";

function start(services: AppServices): Promise<unknown> {
  return notifyOnError(services, async () => (await import("./lessonNavigation.ts")).startFirstLesson(services));
}

/** Offers the first lesson to new users, until they change the run. */
export function FirstLessonLink() {
  const services = useServices();
  // The startup screen has the same link. If the user clicked it while the app was loading, start the lesson now.
  useEffect(() => {
    if (takeEarlyInput((input) => input === FIRST_LESSON_INPUT) !== undefined) void start(services);
  }, [services]);
  return (
    <p className="steps-note">
      or <LinkButton onPress={() => start(services)}>take the first lesson</LinkButton>
    </p>
  );
}
