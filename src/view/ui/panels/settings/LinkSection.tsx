import { type RefObject, useEffect, useRef, useState } from "react";
import { type Address, clientIds, nameOf } from "../../../../base/ids.ts";
import { type NetworkConfig, ownQuality, type RunConfig } from "../../../../model/protocol/config.ts";
import { giveCommand } from "../../../page/giveCommand.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { pressable } from "../../controls/pressable.ts";
import { Section } from "../../controls/Section.tsx";
import { SelectField } from "../../controls/SelectField.tsx";
import { usePresent } from "../../usePresent.ts";
import { QualityFields } from "./QualityFields.tsx";
import { linkScope } from "./quality.ts";

interface Ends {
  readonly from?: Address;
  readonly to?: Address;
}

/** The two ends of the shown link: chosen here, or else selected on the stage, or else the first two. */
function useEnds(config: RunConfig) {
  const addresses = [...usePresent(), ...clientIds(config.workload.clients)];
  const selection = useView((state) => state.selection);
  const [chosen, setChosen] = useState<Ends>({});
  const selected = selection?.kind === "link" ? selection : undefined;
  const known = (address: Address | undefined) => addresses.find((other) => other === address);
  const from = known(chosen.from) ?? known(selected?.from) ?? addresses[0];
  const to = known(chosen.to) ?? known(selected?.to) ?? addresses.find((address) => address !== from);
  return { addresses, from, to, choose: setChosen };
}

/** Shows the link whose settings a person asked for on the stage, and moves the focus to its first list. */
function useCall(place: RefObject<HTMLDivElement | null>, choose: (ends: Ends) => void): void {
  const { store } = useServices();
  const isWanted = useView((state) => state.wantsLink);
  useEffect(() => {
    if (!isWanted) return;
    choose({});
    place.current?.closest("section")?.scrollIntoView({ block: "start" });
    place.current?.querySelector("select")?.focus({ preventScroll: true });
    store.setState({ wantsLink: false });
  }, [isWanted, place, choose, store]);
}

interface LinkActionsProps {
  readonly network: NetworkConfig;
  readonly from: Address;
  readonly to: Address;
}

function LinkActions({ network, from, to }: LinkActionsProps) {
  const services = useServices();
  const quality = ownQuality(network, from, to);
  const isOwn = quality !== undefined;
  return (
    <div className="row apart">
      <p className="note">{isOwn ? "This direction has its own numbers." : "As the rest of the network."}</p>
      <span className="buttons">
        <Button
          {...pressable(isOwn, () => void giveCommand(services, { kind: "setLink", from: to, to: from, quality }))}
        >
          Both ways alike
        </Button>
        <Button
          {...pressable(isOwn, () => void giveCommand(services, { kind: "setLink", from, to, quality: undefined }))}
        >
          As the rest
        </Button>
      </span>
    </div>
  );
}

/** Settings for one direction of a single link. */
export function LinkSection({ config }: { readonly config: RunConfig }) {
  const place = useRef<HTMLDivElement>(null);
  const { addresses, from, to, choose } = useEnds(config);
  useCall(place, choose);
  if (from === undefined || to === undefined) return null;
  const choices = addresses.map(nameOf);
  const named = (name: string) => addresses.find((address) => nameOf(address) === name) ?? from;
  return (
    <Section title="One link">
      <div className="line" ref={place}>
        <SelectField
          label="From"
          value={nameOf(from)}
          choices={choices}
          onChoose={(name) => choose({ from: named(name), to })}
        />
        <SelectField
          label="To"
          value={nameOf(to)}
          choices={choices}
          onChoose={(name) => choose({ from, to: named(name) })}
        />
      </div>
      {from === to ? (
        <p className="note">Choose two different ends.</p>
      ) : (
        <>
          <QualityFields key={`${from} ${to}`} scope={linkScope(from, to)} config={config} />
          <LinkActions network={config.network} from={from} to={to} />
        </>
      )}
    </Section>
  );
}
