// Tests that a control shows the user's latest choice while the queue is busy, and the run's value afterwards.
import { act, render, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import type { ClusterConfig } from "../../../../../src/model/protocol/config/config.ts";
import { intention } from "../../../../../src/view/controllers/intentions/intention.ts";
import { ActionButton } from "../../../../../src/view/ui/shared/controls/ActionButton.tsx";
import { NumberField } from "../../../../../src/view/ui/shared/controls/NumberField.tsx";
import { SwitchField } from "../../../../../src/view/ui/shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import { RunLoadingCard } from "../../../../../src/view/ui/shell/notices/ProgressCard.tsx";
import { PastNotice } from "../../../../../src/view/ui/shell/timeline/PastNotice.tsx";
import { PlayButton } from "../../../../../src/view/ui/shell/timeline/PlaybackButtons.tsx";
import { SpeedPresets } from "../../../../../src/view/ui/shell/timeline/SpeedControls.tsx";
import { ClusterButton } from "../../../../../src/view/ui/shell/toolbar/ClusterButton.tsx";
import { ModeSelector } from "../../../../../src/view/ui/shell/toolbar/ModeSelector.tsx";
import { QuorumSteppers } from "../../../../../src/view/ui/shell/toolbar/QuorumSteppers.tsx";
import { healthyTrio } from "../../../../support/frames.ts";
import { type RenderOptions, renderPart } from "../../../../support/renderPart.tsx";

function withCluster(change: Partial<ClusterConfig>) {
  return { ...healthyTrio.config, cluster: { ...healthyTrio.config.cluster, ...change } };
}

function Controls({ onNumber }: { readonly onNumber: (value: number) => void }) {
  const services = useServices();
  const cluster = useViewState(({ config }) => config?.cluster);
  const submit = intention(async (_, value: number) => onNumber(value));
  if (cluster === undefined) return null;
  return (
    <>
      <ModeSelector label="Mode" cluster={cluster} />
      <header>
        <ClusterButton cluster={cluster} names="modeAndSize" />
      </header>
      <PastNotice />
      <RunLoadingCard />
      <ActionButton id="undo" />
      <QuorumSteppers cluster={cluster} />
      <SpeedPresets />
      <PlayButton />
      <NumberField
        range={{ label: "Retries", unit: "", min: 0, max: 9 }}
        value={5}
        onValue={(value) => submit(services, value)}
      />
    </>
  );
}

/** Renders the controls behind an intention that lasts until `release` is called. */
async function renderBusy(options: RenderOptions = {}) {
  const config = withCluster({ mode: "quorum", writeQuorum: 2, readQuorum: 2, readPolicy: "any" });
  const frame = { ...healthyTrio, config, isPlaying: false, playbackRate: 0.05 };
  const onNumber = vi.fn();
  const page = await renderPart(<Controls onNumber={onNumber} />, { frame, ...options });
  let openGate = (): void => undefined;
  const gate = new Promise<void>((resolve) => {
    openGate = resolve;
  });
  act(() => void intention(() => gate)(page.services));
  const release = async (): Promise<void> => {
    openGate();
    await waitFor(() => expect(page.services.intentions.isBusy).toBe(false));
  };
  const press = (name: string | RegExp) => page.user.click(screen.getByRole("button", { name }));
  return { ...page, onNumber, release, press };
}

const getPressed = (name: string | RegExp) => screen.queryByRole("button", { name, pressed: true });

it("shows the latest mode at once, and the real mode after a refusal", async () => {
  const { session, press, release } = await renderBusy({
    answer: () => ({ isAccepted: false, problem: { field: "mode", message: "No." } }),
  });
  await press(/^Async/);
  await press(/^Sync/);
  expect(getPressed(/^Sync/)).not.toBeNull();
  expect(session.commands).toEqual([]);
  await release();
  await waitFor(() => expect(getPressed("Quorum")).not.toBeNull());
  expect(session.commands).toMatchObject([{ mode: "asynchronous" }, { mode: "synchronous" }]);
});

it("names the mode from the cluster menu on the menu's button at once", async () => {
  const { user, press, release } = await renderBusy();
  await press("Cluster: Quorum, 3 replicas");
  await user.click(await within(await screen.findByRole("dialog")).findByRole("button", { name: /^Async/ }));
  expect(screen.getByRole("button", { name: "Cluster: Async, 3 replicas" })).toBeInTheDocument();
  await release();
});

it("enables Undo during a replay, without claiming that the playhead is in the past", async () => {
  const { emit, release } = await renderBusy();
  expect(screen.getByRole("button", { name: "Undo" })).toHaveAttribute("aria-disabled", "true");
  await emit({ loadProgress: { reachedAt: seconds(1), end: seconds(9) } });
  expect(screen.getByRole("button", { name: "Undo" })).not.toHaveAttribute("aria-disabled", "true");
  expect(screen.queryByText(/in the past/)).toBeNull();
  await release();
});

it("shows the progress until the actions behind a replay are done too", async () => {
  const { emit, press, release } = await renderBusy();
  await emit({ loadProgress: { reachedAt: seconds(1), end: seconds(9) } });
  await press(/^Sync/);
  await emit({ loadProgress: undefined });
  expect(screen.getByRole("region", { name: "Computing a run" })).toHaveTextContent("then 1 more action");
  await release();
  await waitFor(() => expect(screen.queryByRole("progressbar")).toBeNull());
});

it("sends the mode that looks chosen, because a waiting action may change it", async () => {
  const { session, press, release } = await renderBusy();
  await press("Quorum");
  session.show({ config: withCluster({ mode: "asynchronous" }) });
  await release();
  expect(session.commands).toEqual([{ kind: "setMode", mode: "quorum" }]);
});

it("moves the numbers and limits of the steppers with each press", async () => {
  const { press, release } = await renderBusy();
  await press("Increase W");
  expect(screen.getByRole("status", { name: "W, write quorum of 3" })).toHaveTextContent("3");
  expect(screen.getByRole("button", { name: "Increase W" })).toHaveAttribute("aria-disabled", "true");
  await press("Increase N");
  await press("Increase W");
  expect(screen.getByRole("status", { name: "W, write quorum of 4" })).toHaveTextContent("4");
  await press("Increase R");
  await press("Increase R");
  expect(screen.getByRole("status", { name: "R, read quorum of 4" })).toHaveTextContent("3");
  await release();
});

it("shows the chosen speed and playback before the run has them", async () => {
  const { store, press, release } = await renderBusy();
  await press("real");
  await press("Play");
  expect(getPressed("real")).not.toBeNull();
  expect(screen.getByRole("button", { name: "Pause" })).toBeVisible();
  expect(store.getState()).toMatchObject({ playbackRate: 0.05, isPlaying: false });
  await release();
  await waitFor(() => expect(store.getState()).toMatchObject({ playbackRate: 1, isPlaying: true }));
  expect(getPressed("real")).not.toBeNull();
});

it("sends a number that is typed back to the run's value while another number waits", async () => {
  const { user, onNumber, release } = await renderBusy();
  const field = screen.getByRole("textbox", { name: "Retries" });
  await user.type(field, "{Backspace}6{Backspace}5");
  await release();
  expect(onNumber.mock.calls).toEqual([[6], [5]]);
});

it("leaves the value to the parent of a control outside the app", async () => {
  const onChange = vi.fn();
  render(<SwitchField label="Sound" isOn={false} onChange={onChange} />);
  await userEvent.click(screen.getByRole("switch"));
  expect(onChange).toHaveBeenCalledExactlyOnceWith(true);
  expect(screen.getByRole("switch")).not.toBeChecked();
});
