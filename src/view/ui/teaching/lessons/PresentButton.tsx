import { Presentation } from "lucide-react";
import { PHONE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";

/** Presents the current lesson or puzzle to a class. Hidden on phones and in iframes. */
export function PresentButton() {
  const { store } = useServices();
  const isPresenting = useViewState((state) => state.isPresenting);
  if (useMediaQuery(PHONE_VIEWPORT) || isPresenting || isEmbedded()) return null;
  return (
    <Button
      className="flex-none"
      kind="quiet"
      title="Present to a class (F)"
      onClick={() => store.getState().startPresenting()}
    >
      <Presentation size={18} aria-hidden="true" />
      Present<span className="sr-only"> to a class</span> <kbd>F</kbd>
    </Button>
  );
}
