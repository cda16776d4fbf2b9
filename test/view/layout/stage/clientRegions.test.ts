import { expect, it } from "vitest";
import { buildStageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import { healthyTrio, r1, r2, r3 } from "../../../support/frames.ts";

it("keeps a client in its region when its replica has left, and links it to the replica that it uses", () => {
  const { config, clients } = healthyTrio;
  const regions = [
    { name: "Virginia", replicas: [r1] },
    { name: "Ireland", replicas: [r2, r3] },
  ];
  const moved = clients.map((client) => ({ ...client, home: r3, readsAt: r3, region: "Virginia" }));
  const input = buildStageInput({
    ...healthyTrio,
    config: { ...config, cluster: { ...config.cluster, regions } },
    clients: moved,
  });
  expect(input.clients[0]).toMatchObject({ home: r1, fallback: r3 });
});
