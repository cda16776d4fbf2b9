/** Lists the suggested lectures. A lecture can be started at any of its lessons. */
import type { ReactElement } from "react";
import { type SuggestedLecture, suggestedLectures } from "../../../../data/lessons/suggestedLectures.ts";
import { PHONE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { followLecture } from "../lessons/followedLecture.ts";
import { scheduleLecture } from "../lessons/lectureSchedule.ts";
import { openLessonByName } from "../lessons/lessonNavigation.ts";

function LectureItem({ lecture }: { readonly lecture: SuggestedLecture }): ReactElement {
  const services = useServices();
  const close = useCloseDialog();
  const isPhone = useMediaQuery(PHONE_VIEWPORT);
  const { title, prerequisites, lessons } = lecture;
  const schedule = scheduleLecture(lecture);
  const startAt = (lessonName: string | undefined): void => {
    close();
    followLecture(services, lecture.name);
    void openLessonByName(services, lessonName);
  };
  const present = (): void => {
    startAt(lessons[0]);
    services.store.getState().startPresenting();
  };
  return (
    <li className="catalog-lecture border-above">
      <div className="row gap-1">
        <div className="catalog-text row wrap grow">
          <h4 className="catalog-title strong">{title}</h4>
          <p className="catalog-summary muted">
            {prerequisites === undefined
              ? "Students need no preparation."
              : `Students should know about ${prerequisites}.`}
          </p>
        </div>
        <span className="note nowrap pad-x-1">{schedule.at(-1)?.endMinute} min</span>
        <Button aria-label={`Start the lecture: ${title}`} onClick={() => startAt(lessons[0])}>
          Start
        </Button>
        {isPhone ? null : (
          <Button kind="quiet" aria-label={`Present the lecture: ${title}`} onClick={present}>
            Present
          </Button>
        )}
      </div>
      <ol className="row wrap small" aria-label={`Lessons of ${title}`}>
        {schedule.map((lesson) => (
          <li key={lesson.name}>
            <LinkButton isStandalone onPress={() => startAt(lesson.name)}>
              {lesson.number}. {lesson.title}
            </LinkButton>
          </li>
        ))}
      </ol>
    </li>
  );
}

export function LectureList(): ReactElement {
  return (
    <div>
      <h3 className="catalog-heading bold">Suggested lectures</h3>
      <ul aria-label="Suggested lectures">
        {suggestedLectures.map((lecture) => (
          <LectureItem key={lecture.name} lecture={lecture} />
        ))}
      </ul>
    </div>
  );
}
