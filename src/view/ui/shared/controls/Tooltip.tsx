import { cloneElement, type ReactElement, type SyntheticEvent, useId } from "react";
import { dismissTooltip } from "../browser/dismissTooltips.ts";

interface TooltipProps {
  readonly text: string;
  /** The element to explain. Screen readers read the tip as its description. */
  readonly children: ReactElement<{ "aria-describedby"?: string | undefined }>;
}

/**
 * Places the tooltip on the side with more space. It runs on `pointerover`, because React sends no `pointerenter` to an
 * element that appears under a resting pointer.
 */
function positionTooltip({ currentTarget }: SyntheticEvent<HTMLElement>): void {
  const { left, top } = currentTarget.getBoundingClientRect();
  currentTarget.dataset.align = left > innerWidth / 2 ? "end" : "start";
  currentTarget.dataset.side = top > innerHeight / 2 ? "above" : "below";
}

/** A button that has acted needs no explanation, and the next Escape should close what the button has opened. */
function dismissAfterPress({ currentTarget }: SyntheticEvent<HTMLElement>): void {
  if (currentTarget.querySelector(".tip-sign, [data-only-explains], [aria-disabled=true]") === null)
    dismissTooltip(currentTarget);
}

/**
 * A CSS tooltip shown on hover and focus. Base UI's tooltip would enlarge the initial bundle. Anything that a tooltip
 * explains must also be explained elsewhere.
 */
export function Tooltip({ text, children }: TooltipProps) {
  const id = useId();
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: nothing can be done here, it only finds room
    <span
      className="tip-anchor relative"
      onPointerOver={positionTooltip}
      onFocus={positionTooltip}
      onClickCapture={dismissAfterPress}
    >
      {cloneElement(children, { "aria-describedby": id })}
      <span className="tip box small text-main pad-y-2 pad-x-3" id={id} role="tooltip">
        {text}
      </span>
    </span>
  );
}
