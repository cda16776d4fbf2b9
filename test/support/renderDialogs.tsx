import Dialogs from "../../src/view/ui/shell/dialogs/Dialogs.tsx";
import { StageCards } from "../../src/view/ui/shell/notices/StageCards.tsx";
import { Toolbar } from "../../src/view/ui/shell/toolbar/Toolbar.tsx";
import { inlineServices } from "./inlineServices.ts";
import { type RenderOptions, renderPart } from "./renderPart.tsx";
import { Shortcuts } from "./Shortcuts.tsx";

/** Renders the open dialog, the toolbar and shortcuts that open it, and the notices that it leaves. */
export const renderDialogs = (options: RenderOptions = {}) =>
  renderPart(
    <>
      <Shortcuts />
      <Toolbar />
      <main>
        <StageCards />
      </main>
      <Dialogs />
    </>,
    { ...inlineServices, ...options },
  );
