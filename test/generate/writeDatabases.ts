/** `npx tsx test/generate/writeDatabases.ts > docs/databases.md` writes that page from src/data/databases. */
import { databasesText } from "./databasesPage.ts";

process.stdout.write(databasesText());
