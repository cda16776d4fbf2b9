import type { ReactNode } from "react";
import { clientIds } from "../../../../../base/ids.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { selectSearchingClient } from "../../../../store/search/searchPanel.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

/** Chooses the client that searches. Its position in the network may give different results. */
export function ClientField(): ReactNode {
  const { store } = useServices();
  const clients = clientIds(useView((state) => state.clients.length));
  const client = useView(selectSearchingClient);
  if (client === undefined) return null;
  const choose = (name: string): void =>
    store.getState().chooseSearchSource({
      clientId: clients.find((candidate) => shownName(candidate) === name),
      replicaId: undefined,
    });
  return (
    <SelectField
      label="Searching client"
      isInline
      value={shownName(client)}
      choices={clients.map(shownName)}
      onChoose={choose}
    />
  );
}
