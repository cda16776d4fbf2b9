import type { ClusterSetup } from "../../src/drill/drillTypes.ts";

export const NO_REPAIR: ClusterSetup = { cluster: { preset: "weaviate", settings: { asyncEnabled: false } } };
