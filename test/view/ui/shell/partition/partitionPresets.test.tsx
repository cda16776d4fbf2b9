// With three replicas, "Halves" has the same sides as another preset.
import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { ReplicaPartitionForm } from "../../../../../src/view/ui/shell/partition/ReplicaPartitionForm.tsx";
import { renderPart } from "../../../../support/renderPart.tsx";

it("marks only the preset that was chosen", async () => {
  const { user } = await renderPart(<ReplicaPartitionForm confirmButton={null} onClose={() => undefined} />);
  expect(screen.getByRole("button", { pressed: true })).toHaveTextContent("Leader and its clients");
  await user.click(screen.getByRole("button", { name: "Halves" }));
  expect(screen.getByRole("button", { pressed: true })).toHaveTextContent("Halves");
});
