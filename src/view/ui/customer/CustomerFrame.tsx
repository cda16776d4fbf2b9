/** The window of a shop, for a cluster and for a store of shards: a title, the search field, and an answer below. */
import { X } from "lucide-react";
import { type ReactNode, type RefObject, useLayoutEffect, useRef } from "react";
import { closeWindow } from "../../page/customer.ts";
import type { MapPlace } from "../../store/interfaceState.ts";
import { useServices, useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import { SearchField } from "../panels/search/SearchField.tsx";
import "./customerFrame.css";

/** Animates the opening of the window from the shop's button (`pill`), unless the person prefers reduced motion. */
function useGrowing(window: RefObject<HTMLElement | null>, pill: MapPlace | undefined): void {
  useLayoutEffect(() => {
    const { current: element } = window;
    if (element === null || pill === undefined || typeof element.animate !== "function") return;
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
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
function useFocusBack(window: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const from = document.activeElement;
    const { current: own } = window;
    return () => {
      const hadFocus = own?.contains(document.activeElement) === true || document.activeElement === document.body;
      if (hadFocus && (from instanceof HTMLElement || from instanceof SVGElement)) from.focus({ preventScroll: true });
    };
  }, [window]);
}

const PROBLEM = "customer-problem";

/** A sentence in the place of the products. */
export function NoProducts({ children }: { readonly children: string }) {
  return <p className="customer-nothing centre quiet rows">{children}</p>;
}

interface CustomerFrameProps {
  /** The class that gives the window its place on the page. */
  readonly className: string;
  /** The spoken name of the window. */
  readonly name: string;
  readonly title: string;
  /** True where each search is a command, so that only Enter sends one. */
  readonly needsEnter: boolean;
  /** A button beside the search field. */
  readonly tool?: ReactNode;
  /** The answer. A question that cannot be asked puts the reason in its place. */
  readonly children: ReactNode;
}

/** The window of a shop. Its field gets the focus when a person chooses to search, not when the window only opens. */
export function CustomerFrame({ className, name, title, needsEnter, tool, children }: CustomerFrameProps) {
  const services = useServices();
  const watched = useView((state) => state.watched);
  const problem = useView(({ question }) => question.problem);
  const window = useRef<HTMLElement>(null);
  useGrowing(window, watched?.pill);
  useFocusBack(window);
  return (
    <section ref={window} id="customer" className={`${className} narrow low`} aria-label={name}>
      <div className="customer-frame column gap-3 low tall relative pad-y-2 pad-x-3">
        <div className="customer-head row wrap fixed">
          <h2 className="large strong">{title}</h2>
          <div className="customer-asking row narrow">
            <div className="grow narrow">
              <SearchField wanted={watched?.typed ?? 0} needsEnter={needsEnter} showsLabel describedBy={PROBLEM} />
            </div>
            {tool}
            <IconButton className="last" name="Close the window" Icon={X} onClick={() => closeWindow(services)} />
          </div>
        </div>
        {problem === undefined ? (
          children
        ) : (
          <div id={PROBLEM} role="alert">
            <NoProducts>{problem}</NoProducts>
          </div>
        )}
      </div>
    </section>
  );
}
