// Tests the list of imported vectors saved in the browser.
import "fake-indexeddb/auto";
import { render, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, it } from "vitest";
import { listStoredVectors, storeVectors } from "../../../../../src/view/ui/files/importVectors/storedVectors.ts";
import { StoredVectorsList } from "../../../../../src/view/ui/shell/share/StoredVectorsList.tsx";
import { readVectorTable, sampleNumpyFile } from "../../../../support/sampleVectorFiles.ts";

it("lists saved vectors, and deletes them after confirmation", async () => {
  await storeVectors(await readVectorTable("vectors.npy", sampleNumpyFile(70)));
  const user = userEvent.setup();
  render(<StoredVectorsList />);
  expect(await screen.findByText("vectors.npy")).toBeVisible();
  expect(screen.getByText(/^70 rows, 6 dimensions, saved /)).toBeVisible();
  await user.click(screen.getByRole("button", { name: "Delete the vectors from vectors.npy" }));
  expect(await listStoredVectors()).toHaveLength(1);
  await user.click(screen.getByRole("button", { name: "Really delete the vectors from vectors.npy" }));
  await waitFor(() => expect(screen.queryByText("vectors.npy")).toBeNull());
  expect(await listStoredVectors()).toEqual([]);
});
