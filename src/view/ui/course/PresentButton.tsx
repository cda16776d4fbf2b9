import { Presentation } from "lucide-react";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { isFramed } from "../framed.ts";
import { useMedia } from "../useMedia.ts";
import { PHONE } from "../windows.ts";

/** The button in the head of a lesson or puzzle that presents it to a class. A phone and a frame have none. */
export function PresentButton() {
  const { store } = useServices();
  const presents = useView((state) => state.presents);
  if (useMedia(PHONE) || presents || isFramed()) return null;
  return (
    <Button
      className="fixed"
      kind="quiet"
      title="Present to a class (F)"
      onClick={() => store.setState({ presents: true })}
    >
      <Presentation size={18} aria-hidden="true" />
      Present<span className="only-read"> to a class</span> <kbd>F</kbd>
    </Button>
  );
}
