import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { ClientId } from "../../../../../base/ids.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { SegmentedControl } from "../../../shared/controls/SegmentedControl.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

const MAX_CLIENT_BUTTONS = 5;

export function ClientChooser({ client }: { readonly client: ClientId }): ReactNode {
  const { store } = useServices();
  const clients = useViewState(useShallow((state) => state.clients.map(({ clientId }) => clientId)));
  const onChoose = (name: string): void =>
    store.getState().chooseClient(clients.find((clientId) => displayName(clientId) === name));
  const choices = clients.map(displayName).map((value) => ({ value, label: value }));
  const props = { label: "Client", value: displayName(client), choices, onChoose };
  if (clients.length > MAX_CLIENT_BUTTONS) return <SelectField isInline {...props} />;
  return (
    <div className="row">
      <span aria-hidden="true">Client</span>
      <SegmentedControl {...props} />
    </div>
  );
}
