import { Presentation } from "lucide-react";
import { useServices } from "../appContext.ts";

/** The button in the head of a lesson or puzzle that presents it to a class. */
export function PresentButton() {
  const { store } = useServices();
  return (
    <button
      type="button"
      className="button fixed"
      data-kind="quiet"
      title="Present to a class (F)"
      onClick={() => store.setState({ presents: true })}
    >
      <Presentation size={18} aria-hidden="true" />
      Present<span className="only-read"> to a class</span> <kbd>F</kbd>
    </button>
  );
}
