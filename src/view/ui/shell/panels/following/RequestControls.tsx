/** The requests that take one click: writing a price, and reading. */

import { type ReactNode, useId, useState } from "react";
import type { ClientId } from "../../../../../base/ids.ts";
import type { FollowedItem } from "../../../../../model/protocol/following/followedItem.ts";
import { sendItemRequest } from "../../../../controllers/following/itemRequests.ts";
import { changeLeaderlessSettings } from "../../../../controllers/leaderless/leaderlessSettings.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { CONFLICT_RULE_ORDER } from "../../../../narration/leaderless/conflictRuleText.ts";
import { CONFLICT_RULE_NAMES } from "../../../../narration/leaderless/leaderlessSettingsText.ts";
import { selectConflictRule } from "../../../../store/clusterKind.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { awaitsFirstWrite } from "../../../../store/following/followedItem.ts";
import { createPriceChange, suggestPrice } from "../../../../store/following/priceChange.ts";
import { ariaButtonProps } from "../../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { FieldError } from "../../../shared/controls/Field.tsx";
import { ReadPolicyField } from "../../../shared/controls/ReadPolicyField.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useReplicaIds } from "../../../shared/hooks/useReplicaIds.ts";
import { ClientChooser } from "./ClientChooser.tsx";
import { PRICE_PROBLEM, parsePrice } from "./writeForm.ts";

const BY_READ_POLICY = "auto";

export interface RequestProps {
  readonly item: FollowedItem | undefined;
  readonly client: ClientId;
}

function PriceForm({ item, client }: RequestProps): ReactNode {
  const services = useServices();
  const [typedText, setTypedText] = useState<string>();
  const [problem, setProblem] = useState<string>();
  // A quick second click comes before the frame that has the first price.
  const [sentIds, setSentIds] = useState<readonly number[]>([]);
  const problemId = useId();
  const text =
    typedText ?? (item?.latest === undefined ? "" : String(suggestPrice([...item.prices, ...sentIds]) / 100));
  const write = async (): Promise<void> => {
    if (item?.latest === undefined) return;
    const price = parsePrice(text);
    const draft = price === undefined ? undefined : createPriceChange(item, price);
    if (price === undefined || draft === undefined) return setProblem(PRICE_PROBLEM);
    setProblem(undefined);
    setSentIds([price]);
    if (await sendItemRequest(services, { kind: "write", client, draft }, ({ message }) => setProblem(message)))
      setTypedText((current) => (current === text ? undefined : current));
  };
  return (
    <form
      className="write-requests row wrap gap-1"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void write();
      }}
    >
      <ClientChooser client={client} />
      <span className="write-price row grow relative">
        <input
          className="field-input"
          aria-label="Price (€)"
          aria-invalid={problem !== undefined}
          aria-describedby={problem && problemId}
          autoComplete="off"
          inputMode="decimal"
          value={text}
          onChange={({ target }) => setTypedText(target.value)}
        />
      </span>
      <Button
        type="submit"
        kind={awaitsFirstWrite(item) ? "main" : undefined}
        aria-disabled={item?.latest === undefined}
      >
        Write price
      </Button>
      {problem === undefined ? null : <FieldError id={problemId}>{problem}</FieldError>}
    </form>
  );
}

/** The client may ask other replicas after the chosen one, so the list of operations says which one answered. */
function ReadControls({ item, client }: RequestProps): ReactNode {
  const services = useServices();
  const replicas = useReplicaIds();
  const policy = useViewState((state) =>
    selectSupports(state, "readPolicy") ? state.config?.cluster.readPolicy : undefined,
  );
  const rule = useViewState(selectConflictRule);
  const [source, setSource] = useState(BY_READ_POLICY);
  const to = replicas.find((replica) => displayName(replica) === source);
  const sendRead = (): void => {
    if (item !== undefined) void sendItemRequest(services, { kind: "read", client, id: item.id, ...(to && { to }) });
  };
  return (
    <div className="write-route row wrap gap-1">
      {policy === undefined ? null : <ReadPolicyField label="Policy" value={policy} />}
      {rule === undefined ? null : (
        <SelectField
          isInline
          label="Conflicts"
          value={rule}
          choices={CONFLICT_RULE_ORDER.map((value) => ({ value, label: CONFLICT_RULE_NAMES[value] }))}
          onChoose={(conflictRule) => changeLeaderlessSettings(services, { conflictRule })}
        />
      )}
      <SelectField
        isInline
        label="Ask"
        value={to === undefined ? BY_READ_POLICY : source}
        choices={[BY_READ_POLICY, ...replicas.map(displayName)]}
        onChoose={setSource}
      />
      <Button className="grow" {...ariaButtonProps(item !== undefined, sendRead)}>
        Read
      </Button>
    </div>
  );
}

export function RequestControls({ item, client, hasPrice }: RequestProps & { readonly hasPrice: boolean }): ReactNode {
  return (
    <>
      {hasPrice ? <PriceForm item={item} client={client} /> : <ClientChooser client={client} />}
      <ReadControls item={item} client={client} />
    </>
  );
}
