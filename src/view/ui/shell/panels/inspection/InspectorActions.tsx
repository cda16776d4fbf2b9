/** What the user can do to the inspected message or replica. */
import { Menu } from "@base-ui/react/menu";
import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { formatDuration } from "../../../../../base/formatTime.ts";
import type { ReplicaId } from "../../../../../base/ids.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { selectInspected } from "../../../../store/inspection/inspectorPanel.ts";
import { ariaButtonProps } from "../../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { PopupButton, type PopupProps } from "../../../shared/controls/PopupButton.tsx";
import { PopupMenu } from "../../../shared/controls/PopupMenu.tsx";
import { type AppServices, useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { MESSAGE_DELAYS, type MessageAction } from "../../../views/cluster/stage/messageMenu.ts";
import { faultFormEntry, killOrRestartEntry } from "../../../views/cluster/stage/replicaMenu.ts";
import { timeOutEntry } from "../../../views/cluster/stage/timeOutEntry.ts";

function actOnMessage(services: AppServices, action: MessageAction): void {
  const target = selectInspected(services.store.getState());
  if (target?.kind === "message") void dispatchCommand(services, { kind: "message", flight: target.messageId, action });
}

function DelayMenu(props: PopupProps): ReactNode {
  const services = useServices();
  return (
    <PopupMenu {...props} align="start">
      {MESSAGE_DELAYS.map((delay) => (
        <Menu.Item
          key={delay}
          className="menu-item"
          onClick={() => actOnMessage(services, { kind: "delay", by: delay })}
        >
          Delay by {formatDuration(delay)}
        </Menu.Item>
      ))}
    </PopupMenu>
  );
}

/** `onDrop` moves the focus, because these buttons go with the message. */
export function MessageActions({ onDrop }: { readonly onDrop: () => void }): ReactNode {
  const services = useServices();
  const drop = (): void => {
    onDrop();
    actOnMessage(services, { kind: "drop" });
  };
  return (
    <div className="inspector-actions buttons">
      <Button onClick={drop}>Drop</Button>
      <PopupButton popupKind="menu" popup={DelayMenu}>
        Delay
        <ChevronDown size="1em" aria-hidden="true" />
      </PopupButton>
      <Button onClick={() => actOnMessage(services, { kind: "duplicate" })}>Duplicate</Button>
    </div>
  );
}

export function ReplicaActions({ replicaId }: { readonly replicaId: ReplicaId }): ReactNode {
  const services = useServices();
  const replica = useViewState(({ replicas }) => replicas.find((candidate) => candidate.replicaId === replicaId));
  if (replica === undefined) return null;
  const state = services.store.getState();
  const entries = [
    // Kill and Restart are one button, which keeps the focus.
    { ...killOrRestartEntry(replicaId, replica), id: "power" },
    ...(selectSupports(state, "timeOut") ? [timeOutEntry(replica, state)] : []),
    faultFormEntry(replicaId),
  ];
  return (
    <div className="inspector-actions buttons">
      {entries.map(({ id, name, unavailableReason, perform }) => (
        <Button
          key={id}
          title={unavailableReason}
          {...ariaButtonProps(unavailableReason === undefined, () => void perform?.(services))}
        >
          {name}
        </Button>
      ))}
    </div>
  );
}
