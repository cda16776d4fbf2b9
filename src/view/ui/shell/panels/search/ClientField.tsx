import type { ReactNode } from "react";
import { clientIds } from "../../../../../base/ids.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { selectSearchingClient } from "../../../../store/search/searchPanel.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

/** Chooses the client that searches. Its position in the network may give different results. */
export function ClientField(): ReactNode {
  const { store } = useServices();
  const clients = clientIds(useViewState((state) => state.clients.length));
  const client = useViewState(selectSearchingClient);
  if (client === undefined) return null;
  const choose = (name: string): void =>
    store.getState().chooseSearchSource({
      clientId: clients.find((candidate) => displayName(candidate) === name),
      replicaId: undefined,
    });
  return (
    <SelectField
      label="Searching client"
      isInline
      value={displayName(client)}
      choices={clients.map(displayName)}
      onChoose={choose}
    />
  );
}
