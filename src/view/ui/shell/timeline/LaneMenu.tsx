/** The timeline's menu for showing or hiding lanes, and for viewing or exporting their values. */

import { Menu } from "@base-ui/react/menu";
import { useStore } from "zustand";
import { AVAILABLE_LANES, type LaneName } from "../../../layout/timeline/timelineRows.ts";
import { selectClusterKind } from "../../../store/clusterKind.ts";
import { axisKindOf } from "../../drawing/timeAxis/axisKinds.ts";
import { SHORT_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { MenuItemLabel } from "../../shared/controls/MenuItemLabel.tsx";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { CheckItem, PopupMenu } from "../../shared/controls/PopupMenu.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { useUnsupportedReason } from "../../shared/hooks/useUnsupportedReason.ts";
import type { AxisStore } from "./axisStore.ts";
import { saveSeries } from "./metricsExport.ts";

const NAMES: Readonly<Record<Exclude<LaneName, "queue">, string>> = {
  lag: "Replication lag",
  kept: "Hints for unreachable replicas",
  recall: "Search recall",
  writes: "Individual writes",
  quantiles: "Write latency, p50 and p99",
  availability: "Availability",
};

export default function LaneMenu({ axis, ...props }: PopupProps & { readonly axis: AxisStore }) {
  const { store } = useServices();
  const openDialog = useViewState((state) => state.openDialog);
  const { longQueueName } = useViewState(axisKindOf);
  const kind = useViewState(selectClusterKind);
  const lanes = useStore(axis, (state) => state.lanes[kind]);
  const unsupportedReason = useUnsupportedReason("valueTable");
  const isShortViewport = useMediaQuery(SHORT_VIEWPORT);
  const { showLane } = axis.getState();
  return (
    <PopupMenu {...props}>
      <Menu.Group>
        <Menu.GroupLabel className="menu-heading">
          {isShortViewport ? "Lanes (shown in a taller window)" : "Lanes"}
        </Menu.GroupLabel>
        {AVAILABLE_LANES[kind].map((lane) => (
          <CheckItem key={lane} checked={lanes.includes(lane)} onChange={(isVisible) => showLane(lane, isVisible)}>
            {lane === "queue" ? longQueueName : NAMES[lane]}
          </CheckItem>
        ))}
      </Menu.Group>
      <Menu.Separator className="menu-line" />
      <Menu.Item
        className="menu-item"
        disabled={unsupportedReason !== undefined}
        onClick={() => openDialog({ kind: "values" })}
      >
        <MenuItemLabel name="Values as a table…" note={unsupportedReason} />
      </Menu.Item>
      <Menu.Item className="menu-item" onClick={() => saveSeries(store.getState(), "csv")}>
        Export as CSV
      </Menu.Item>
      <Menu.Item className="menu-item" onClick={() => saveSeries(store.getState(), "prometheus")}>
        Export as Prometheus text
      </Menu.Item>
    </PopupMenu>
  );
}
