/** A query about the run cannot be answered. The message is shown to the user. */
export class QueryError extends Error {
  override readonly name = "QueryError";
}
