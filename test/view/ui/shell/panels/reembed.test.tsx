// Tests migrating to another embedding model from the settings.
import { screen } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../../../src/base/ids.ts";
import { lexicalEmbedder } from "../../../../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../../../../src/data/texts/textFile.ts";
import { StageCards } from "../../../../../src/view/ui/shell/notices/StageCards.tsx";
import { aConfig, aFrame } from "../../../../support/frameBuilders.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";

const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];

describe("the embedding model in the settings", () => {
  it("migrates all clients in one click", async () => {
    const { user, store, session } = await renderPanel({ beside: <StageCards />, frame: aFrame() });
    await openSettings({ user, store }, "Embedding model");
    await user.click(await screen.findByRole("button", { name: "Change everybody" }));
    expect(session.commands).toEqual([{ kind: "reembed", clients: [c1, c2, c3], perSecond: expect.any(Number) }]);
  });

  it("offers to migrate region by region, and shows progress", async () => {
    const { cluster, ...config } = aConfig(3);
    const regions = [
      { name: "west", replicas: [replicaId(1)] },
      { name: "east", replicas: [replicaId(2), replicaId(3)] },
    ];
    const placed = { ...healthyTrio, config: { ...config, cluster: { ...cluster, regions } } };
    const app = await renderPanel({ beside: <StageCards />, frame: aFrame(placed) });
    await openSettings(app, "Embedding model");
    const names = () => screen.getAllByRole("button", { name: /^Change / }).map(({ textContent }) => textContent);
    expect(await screen.findByRole("button", { name: "Change west" })).toBeDefined();
    expect(names()).toEqual(["Change everybody", "Change west", "Change east"]);
    await app.emit({ ...placed, embedding: { secondModelClients: [c1], remainingItems: 42 } });
    expect(screen.getByText(/^c1 uses the second embedding model\. 42 items still/)).toBeDefined();
    expect(names()).toEqual(["Change everybody"]);
    await app.emit({ ...placed, embedding: { secondModelClients: [c1], remainingItems: 1 } });
    expect(screen.getByText(/ 1 item still has to be re-embedded\.$/)).toBeDefined();
  });

  it.each([
    ["minilm", "all-MiniLM-L6-v2"],
    ["lexical", "lexical embedder"],
  ] as const)("names the embedder %s of imported texts", async (embedder, name) => {
    const file = { source: { file: "a.txt", bytes: 3 }, ids: ["a"], texts: ["tea"] };
    const { table } = await embedTextFile(file, lexicalEmbedder);
    const config = aConfig(3);
    const workload = { ...config.workload, dataset: { ...table.data, embedder } };
    const app = await renderPanel({ frame: aFrame({ config: { ...config, workload } }) });
    await openSettings(app);
    await app.user.click(await screen.findByText(name));
    expect(await screen.findByText(/simulated second model/)).toHaveTextContent(name);
  });

  it("offers to restart with the letter-based model if the run is already semantic", async () => {
    const { workload, ...config } = aConfig(3);
    const byMeaning = { ...config, workload: { ...workload, embedding: "meaning" as const } };
    const { user, store, session, emit } = await renderPanel({
      beside: <StageCards />,
      frame: aFrame({ config: byMeaning }),
    });
    await openSettings({ user, store }, "Embedding model");
    await user.click(await screen.findByRole("button", { name: "Start with spelling" }));
    expect(await screen.findByText(/^Products are now embedded by spelling\./)).toBeDefined();
    expect(session.opened.at(-1)?.inputs.config.workload.embedding).toBe("letters");
    await emit();
    expect(await screen.findByRole("button", { name: "Change everybody" })).toBeDefined();
  });
});
