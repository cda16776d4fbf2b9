import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { planColumn } from "../../../../../src/drill/drillPlan.ts";
import { runColumn } from "../../../../../src/drill/runDrill.ts";
import { runTrial } from "../../../../../src/drill/runTrial.ts";
import { createInThreadPool } from "../../../../../src/host/workerPool.ts";
import { ResultCell } from "../../../../../src/view/ui/views/drill/ResultCell.tsx";

it("shows what real servers did beside the simulated writes and searches", async () => {
  const plan = planColumn({ name: "Ours", setup: { cluster: { preset: "qdrant" } } });
  const cells = plan.cells.filter(({ id }) => id === "follower-then-leader");
  const column = await runColumn({ ...plan, cells }, 1, createInThreadPool(runTrial));
  const props = { id: "cell", column, isRunning: false, isSelected: false, onToggle: () => undefined };
  render(
    <table>
      <tbody>
        <tr>
          {column.cells.map((cell) => (
            <ResultCell key={cell.id} cell={cell} {...props} />
          ))}
        </tr>
      </tbody>
    </table>,
  );
  expect(screen.getByRole("button")).toHaveTextContent(/Writes: .* Searches: .* real servers lost 6–13$/);
});
