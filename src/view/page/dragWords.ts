/** The sentences that take the place of a page's headline while a number is moved. */
import { questionWords, resultSentence } from "../../data/scenarios/dragRuns.ts";
import { chosenOutcome, type Dragging, previewKey } from "../store/dragging.ts";

/** The answer for the chosen values with the results from before, and a line that says which run this is. */
export function movedWords(dragging: Dragging): { readonly title: string; readonly more: string } {
  const { drag, chosen, before = chosen, start, outcomes } = dragging;
  const [now, was] = [chosenOutcome(dragging), outcomes[previewKey(dragging, before)]];
  if (now === undefined) return { title: questionWords(drag, chosen), more: "Its run is being computed." };
  const title = resultSentence(drag, now.values, was?.values);
  const isOwn = chosen.join() === start.join();
  const run = isOwn ? "These are the numbers that the run had." : "This is another run, with your numbers.";
  const isSame = was !== undefined && was !== now && title === resultSentence(drag, now.values);
  // No line ends between a number and its unit, or within the former result.
  return {
    title: title.replaceAll(/(?<=\(was) | (?=m?s\b)/g, "\u00a0"),
    more: isSame ? `The result is as before. ${run}` : run,
  };
}
