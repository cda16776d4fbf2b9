import { CASSANDRA } from "./cassandra.ts";
import type { Database } from "./databaseEntry.ts";
import { ETCD } from "./etcd.ts";
import { MILVUS } from "./milvus.ts";
import { MONGODB } from "./mongodb.ts";
import { OPENSEARCH } from "./opensearch.ts";
import { POSTGRESQL } from "./postgresql.ts";
import { QDRANT } from "./qdrant.ts";
import { REDIS } from "./redis.ts";
import { WEAVIATE } from "./weaviate.ts";

export const DATABASES: readonly Database[] = [
  POSTGRESQL,
  MONGODB,
  OPENSEARCH,
  REDIS,
  ETCD,
  QDRANT,
  WEAVIATE,
  CASSANDRA,
  MILVUS,
];
