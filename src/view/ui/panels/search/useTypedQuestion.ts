import { useEffect, useState } from "react";
import { askInWords } from "../../../page/questions.ts";
import { useServices, useView } from "../../appContext.ts";

/** Real time in milliseconds between the last letter and the search. */
const PAUSE = 300;

/** A text that a person types. `isSent` is true after Enter, so that its search does not wait. */
interface Typed {
  readonly text: string;
  readonly isSent: boolean;
}

/**
 * The text that a person has typed and that is not the question yet, with the function that changes it. It is asked
 * with Enter, and after a pause in typing unless `needsEnter`.
 */
export function useTypedQuestion(needsEnter: boolean) {
  const { store } = useServices();
  const question = useView((state) => state.question);
  const [typed, setTyped] = useState<Typed>();
  const [seen, setSeen] = useState(question);
  if (seen !== question) {
    setSeen(question);
    // Another question ends the typing, unless it is the example question, which may come late.
    if (question.isUsual !== true) setTyped(undefined);
  }
  useEffect(() => {
    const { config, question: asked, ask } = store.getState();
    if (typed === undefined || config === undefined) return undefined;
    if (!typed.isSent && (needsEnter || typed.text === asked.text)) return undefined;
    let isNewest = true;
    const search = () => askInWords(config.workload, typed.text, (next) => (isNewest ? ask(next) : undefined));
    const timer = setTimeout(() => void search(), typed.isSent ? 0 : PAUSE);
    return () => {
      isNewest = false;
      clearTimeout(timer);
    };
  }, [store, typed, needsEnter]);
  return [typed?.text, setTyped] as const;
}
