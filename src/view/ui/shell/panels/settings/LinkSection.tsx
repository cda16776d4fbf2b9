/** Network settings for one direction of a single link. */

import { type RefObject, useEffect, useRef, useState } from "react";
import { type Address, CONTROLLER, clientIds } from "../../../../../base/ids.ts";
import { hasController } from "../../../../../model/protocol/config/clusterTraits.ts";
import {
  linkQualityOverride,
  type NetworkConfig,
  type RunConfig,
} from "../../../../../model/protocol/config/config.ts";
import { listStandIns } from "../../../../../model/protocol/leaderless/standIns.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { ariaButtonProps } from "../../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useReplicaIds } from "../../../shared/hooks/useReplicaIds.ts";
import { LinkQualityFields } from "./LinkQualityFields.tsx";
import { linkScope } from "./linkQualitySettings.ts";
import { SettingsSection } from "./SettingsSection.tsx";
import { summarizeLinks } from "./sectionSummaries.ts";
import { useOpenSections } from "./useOpenSections.ts";

const TITLE = "Link settings";

interface Ends {
  readonly from?: Address;
  readonly to?: Address;
}

/**
 * The endpoints of the link being edited. They default to the link selected on the stage, then to the first two
 * addresses.
 */
function useEnds(config: RunConfig) {
  const addresses = [
    ...useReplicaIds(),
    ...listStandIns(config.cluster),
    ...(hasController(config.cluster) ? [CONTROLLER] : []),
    ...clientIds(config.workload.clients),
  ];
  const selection = useViewState((state) => state.selection);
  const [chosen, setChosen] = useState<Ends>({});
  const selected = selection?.kind === "link" ? selection : undefined;
  const findAddress = (address: Address | undefined) => addresses.find((entry) => entry === address);
  const from = findAddress(chosen.from) ?? findAddress(selected?.from) ?? addresses[0];
  const to = findAddress(chosen.to) ?? findAddress(selected?.to) ?? addresses.find((address) => address !== from);
  return { addresses, from, to, choose: setChosen };
}

/** Unfolds this section and focuses it when the user opens a link's settings from the stage. */
function useRevealRequestedLink(ref: RefObject<HTMLDivElement | null>, choose: (ends: Ends) => void): void {
  const { store } = useServices();
  const isWanted = useViewState((state) => state.shouldFocusLink);
  const [openSections, setOpenSections] = useOpenSections();
  useEffect(() => {
    if (!isWanted) return;
    if (!openSections[TITLE]) {
      setOpenSections({ [TITLE]: true });
      return;
    }
    choose({});
    ref.current?.closest("section")?.scrollIntoView({ block: "start" });
    ref.current?.querySelector("select")?.focus({ preventScroll: true });
    store.getState().linkSettingsFocused();
  }, [isWanted, ref, choose, store, openSections, setOpenSections]);
}

interface LinkActionsProps {
  readonly network: NetworkConfig;
  readonly from: Address;
  readonly to: Address;
}

function LinkActions({ network, from, to }: LinkActionsProps) {
  const services = useServices();
  const quality = linkQualityOverride(network, from, to);
  const isOwn = quality !== undefined;
  return (
    <div className="stack gap-1">
      <p className="note">{isOwn ? "This direction has custom settings." : "Uses the network’s settings."}</p>
      <span className="buttons">
        <Button
          {...ariaButtonProps(
            isOwn,
            () => void dispatchCommand(services, { kind: "setLink", from: to, to: from, quality }),
          )}
        >
          Same in both directions
        </Button>
        <Button
          {...ariaButtonProps(
            isOwn,
            () => void dispatchCommand(services, { kind: "setLink", from, to, quality: undefined }),
          )}
        >
          Reset link
        </Button>
      </span>
    </div>
  );
}

export function LinkSection({ config }: { readonly config: RunConfig }) {
  const ref = useRef<HTMLDivElement>(null);
  const { addresses, from, to, choose } = useEnds(config);
  const distantReplicas = useViewState(
    ({ replicas }) => replicas.filter(({ conditions }) => conditions.extraLatency).length,
  );
  useRevealRequestedLink(ref, choose);
  if (from === undefined || to === undefined) return null;
  const choices = addresses.map(displayName);
  const findByName = (name: string) => addresses.find((address) => displayName(address) === name) ?? from;
  return (
    <SettingsSection title={TITLE} summary={summarizeLinks(config.network, distantReplicas)}>
      <div className="flex" ref={ref}>
        <SelectField
          label="From"
          value={displayName(from)}
          choices={choices}
          onChoose={(name) => choose({ from: findByName(name), to })}
        />
        <SelectField
          label="To"
          value={displayName(to)}
          choices={choices}
          onChoose={(name) => choose({ from, to: findByName(name) })}
        />
      </div>
      {from === to ? (
        <p className="note">Choose two different endpoints.</p>
      ) : (
        <>
          <LinkQualityFields key={`${from} ${to}`} scope={linkScope(from, to)} config={config} />
          <LinkActions network={config.network} from={from} to={to} />
        </>
      )}
    </SettingsSection>
  );
}
