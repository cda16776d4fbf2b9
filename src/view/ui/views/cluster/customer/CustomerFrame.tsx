/** The frame of the customer window, with or without shards: a title, a search field and space for the results. */
import { X } from "lucide-react";
import { type ReactNode, type RefObject, useLayoutEffect, useRef } from "react";
import { closeStorefront } from "../../../../controllers/storefront.ts";
import type { ViewportRect } from "../../../../store/uiState.ts";
import { REDUCED_MOTION_QUERY } from "../../../shared/browser/reducedMotion.ts";
import { IconButton } from "../../../shared/controls/IconButton.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { SearchField } from "../../parts/search/SearchField.tsx";
import "./customerFrame.css";

/** Grows the window out of the client's button (`pill`), unless the user prefers reduced motion. */
function useOpenAnimation(window: RefObject<HTMLElement | null>, pill: ViewportRect | undefined): void {
  useLayoutEffect(() => {
    const { current: element } = window;
    if (element === null || pill === undefined || typeof element.animate !== "function") return;
    if (matchMedia(REDUCED_MOTION_QUERY).matches) return;
    const to = element.getBoundingClientRect();
    if (to.width === 0 || to.height === 0) return;
    const move = `translate(${pill.left - to.left}px, ${pill.top - to.top}px)`;
    const size = `scale(${pill.width / to.width}, ${pill.height / to.height})`;
    const begin = { transform: `${move} ${size}`, transformOrigin: "0 0", opacity: 0.4 };
    const end = { transform: "none", transformOrigin: "0 0", opacity: 1 };
    element.animate([begin, end], { duration: 220, easing: "cubic-bezier(0.2, 0, 0, 1)" });
  }, [window, pill]);
}

/** Gives the focus back to the element that had it before the window opened. */
function useRestoreFocus(window: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const from = document.activeElement;
    const { current: own } = window;
    return () => {
      const hadFocus = own?.contains(document.activeElement) === true || document.activeElement === document.body;
      if (hadFocus && (from instanceof HTMLElement || from instanceof SVGElement)) from.focus({ preventScroll: true });
    };
  }, [window]);
}

const ERROR_ELEMENT_ID = "customer-problem";

/** A message shown instead of the results. */
export function NoProducts({ children }: { readonly children: string }) {
  return <p className="customer-nothing centre quiet rows">{children}</p>;
}

interface CustomerFrameProps {
  /** Positions the window on the page. */
  readonly className: string;
  /** The accessible name. */
  readonly name: string;
  readonly title: string;
  /** Search only on Enter. Set this when each search is recorded as a command. */
  readonly needsEnter: boolean;
  /** A button beside the search field. */
  readonly tool?: ReactNode;
  /** The results. An error replaces them if the query is invalid. */
  readonly children: ReactNode;
}

/** The field takes focus only when the user asks to search, not whenever the window opens. */
export function CustomerFrame({ className, name, title, needsEnter, tool, children }: CustomerFrameProps) {
  const services = useServices();
  const watched = useView((state) => state.watched);
  const problem = useView(({ question }) => question.problem);
  const window = useRef<HTMLElement>(null);
  useOpenAnimation(window, watched?.pill);
  useRestoreFocus(window);
  return (
    <section ref={window} id="customer" className={`${className} narrow low`} aria-label={name}>
      <div className="customer-frame column gap-3 low tall relative pad-y-2 pad-x-3">
        <div className="customer-head row wrap fixed">
          <h2 className="large strong">{title}</h2>
          <div className="customer-asking row narrow">
            <div className="grow narrow">
              <SearchField
                wanted={watched?.typed ?? 0}
                needsEnter={needsEnter}
                showsLabel
                describedBy={ERROR_ELEMENT_ID}
              />
            </div>
            {tool}
            <IconButton className="last" name="Close the window" Icon={X} onClick={() => closeStorefront(services)} />
          </div>
        </div>
        {problem === undefined ? (
          children
        ) : (
          <div id={ERROR_ELEMENT_ID} role="alert">
            <NoProducts>{problem}</NoProducts>
          </div>
        )}
      </div>
    </section>
  );
}
