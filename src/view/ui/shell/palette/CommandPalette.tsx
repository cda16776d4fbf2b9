/** The command palette: one search field for actions, lessons, settings and glossary terms. */

import { Autocomplete } from "@base-ui/react/autocomplete";
import { Dialog } from "@base-ui/react/dialog";
import { Search, X } from "lucide-react";
import { type FocusEvent, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { plural } from "../../../../base/formatText.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getUnavailableReason } from "../../shared/actions/actionAvailability.ts";
import { ACTIONS } from "../../shared/actions/actions.ts";
import { takeBufferedTyping } from "../../shared/actions/typeAheadBuffer.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import type { Match } from "../../teaching/glossary/rankMatches.ts";
import { SEARCH_ADVICE } from "../../teaching/glossary/searchGlossary.ts";
import { buildPaletteGroups, type PaletteGroup, searchPalette } from "./paletteGroups.ts";
import type { PaletteItem } from "./paletteItem.ts";
import "../../shared/styles/dialogs.css";
import "./palette.css";

/** Summarizes what a playing run can change about the items, so that they are not rebuilt on every frame. */
function selectItemsKey(state: ViewState): string {
  return JSON.stringify([
    ACTIONS.map((action) => getUnavailableReason(action, state)),
    state.replicas.map(({ alive, role, membership, conditions }) => [alive, role, membership, conditions]),
    state.sharded?.machines.map(({ isUp }) => isUp),
    state.disconnectedLinks,
  ]);
}

interface ResultProps {
  readonly match: Match<PaletteItem>;
  readonly onChoose: (item: PaletteItem) => void;
}

function Result({ match, onChoose }: ResultProps) {
  const { item, synonym } = match;
  const { title, description, unavailableReason, badge } = item;
  return (
    <Autocomplete.Item
      className="menu-item palette-item"
      value={match}
      disabled={unavailableReason !== undefined}
      onClick={() => onChoose(item)}
    >
      <span className="palette-title">{title}</span>{" "}
      <span className="palette-description small">
        {unavailableReason === undefined ? description : `Unavailable. ${unavailableReason}`}
      </span>{" "}
      {synonym === undefined || synonym === badge || synonym === description ? null : (
        <span className="small frame nowrap pad-x-2">{synonym}</span>
      )}{" "}
      {badge === undefined ? null : <span className="menu-item-key">{badge}</span>}
    </Autocomplete.Item>
  );
}

export default function CommandPalette({ onClose }: { readonly onClose: () => void }) {
  const services = useServices();
  const [query, setQuery] = useState("");
  const input = useRef<HTMLInputElement>(null);
  const returnsFocus = useRef(true);
  const itemsKey = useViewState(selectItemsKey);
  const example = useViewState(isShardOverview) ? "isolate m2" : "isolate r2";
  // biome-ignore lint/correctness/useExhaustiveDependencies(itemsKey): it stands for the state that is read here.
  const groups = useMemo(
    () => buildPaletteGroups(services.store.getState(), services.frames.latest),
    [services, itemsKey],
  );
  const results = useMemo(() => searchPalette(groups, query), [groups, query]);
  const count = results.reduce((sum, { items }) => sum + items.length, 0);
  const choose = (item: PaletteItem | undefined) => {
    if (item === undefined || item.unavailableReason !== undefined) return;
    returnsFocus.current = item.takesFocus !== true;
    flushSync(onClose);
    // The dialog returns the focus first, because the action may move it. A timer would let the next input overtake it.
    queueMicrotask(() => void notifyOnError(services, () => item.perform(services)));
  };
  const applyEarlyTyping = ({ currentTarget }: FocusEvent<HTMLInputElement>) => {
    const typed = takeBufferedTyping();
    if (typed === undefined) return;
    // Write to the DOM too, because the next keystroke may arrive before React renders.
    currentTarget.value = typed.text;
    setQuery(typed.text);
    if (typed.isSubmitted) choose(searchPalette(groups, typed.text)[0]?.items[0]?.item);
  };
  return (
    <Dialog.Root open onOpenChange={(isOpen) => isOpen || onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup
          className="palette box column"
          aria-label="Commands"
          initialFocus={input}
          finalFocus={() => returnsFocus.current}
        >
          <Autocomplete.Root
            open
            inline
            items={results}
            filteredItems={results}
            value={query}
            onValueChange={(text, { reason }) => reason === "item-press" || setQuery(text)}
            autoHighlight="always"
            keepHighlight
          >
            <div className="row border-below pad-y-2 pad-x-4">
              <Search size={20} aria-hidden="true" />
              <Autocomplete.Input
                ref={input}
                className="unstyled large text-main grow min-w-0 tap-target no-focus-ring"
                aria-label="Search actions, lessons, settings and terms"
                placeholder={`Try “${example}”`}
                onFocus={applyEarlyTyping}
              />
              <span className="note nowrap" role="status">
                {query.trim() === "" ? "" : plural(count, "result")}
              </span>
              <Dialog.Close className="button flex-none" data-kind="icon" aria-label="Close">
                <X size={20} aria-hidden="true" />
              </Dialog.Close>
            </div>
            {count === 0 ? <p className="muted pad-y-4 pad-x-4">Nothing matches. {SEARCH_ADVICE}</p> : null}
            <Autocomplete.List className="palette-list scroll-y pad-y-1 pad-x-1" aria-label="Results">
              {({ name, items }: PaletteGroup<Match<PaletteItem>>) => (
                <Autocomplete.Group key={name} items={items}>
                  <Autocomplete.GroupLabel className="menu-heading strong">{name}</Autocomplete.GroupLabel>
                  <Autocomplete.Collection>
                    {(match: Match<PaletteItem>) => <Result key={match.item.title} match={match} onChoose={choose} />}
                  </Autocomplete.Collection>
                </Autocomplete.Group>
              )}
            </Autocomplete.List>
          </Autocomplete.Root>
          <p className="palette-help row gap-4 wrap note border-above pad-y-2 pad-x-4">
            <span>
              <kbd>↑</kbd> <kbd>↓</kbd> Move
            </span>
            <span>
              <kbd>Enter</kbd> Select
            </span>
            <span>
              <kbd>Esc</kbd> Close
            </span>
            <span className="push-right">Name a target, as in “{example}”</span>
          </p>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
