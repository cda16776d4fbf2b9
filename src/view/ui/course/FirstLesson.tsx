import { useEffect } from "react";
import { attempt } from "../../page/attempt.ts";
import { type AppServices, useServices } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { FIRST_LESSON, takeEarly } from "../early.ts";

function start(services: AppServices): Promise<unknown> {
  return attempt(services, async () => (await import("./onwards.ts")).startFirst(services));
}

/** A link to the first chapter for new people. It disappears after the first change of the run. */
export function FirstLesson() {
  const services = useServices();
  // The static picture of the page, which is visible while the code loads, has the same link. If a person has clicked
  // it, the lesson starts now.
  useEffect(() => {
    if (takeEarly((pressed) => pressed === FIRST_LESSON) !== undefined) void start(services);
  }, [services]);
  return (
    <p className="steps-note">
      or <LinkButton onPress={() => start(services)}>take the first lesson</LinkButton>
    </p>
  );
}
