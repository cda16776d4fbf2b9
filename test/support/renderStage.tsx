// Preload the lazy modules, so that tests do not have to wait for them.
import "../../src/view/ui/views/cluster/stage/AnswerBadge.tsx";
import "../../src/view/ui/views/cluster/stage/StageMenu.tsx";
import "../../src/view/ui/views/cluster/stage/LegendPopup.tsx";
import { Stage } from "../../src/view/ui/views/cluster/stage/Stage.tsx";
import { type RenderOptions, renderPart } from "./renderPart.tsx";

/** Renders only the stage, inside the `<main>` element that its menus open in. */
export const renderStage = (options: RenderOptions = {}) =>
  renderPart(
    <main>
      <Stage />
    </main>,
    options,
  );
