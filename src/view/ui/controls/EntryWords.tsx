/** The name of a menu entry, and below it what the entry would cost. */
export function EntryWords({ name, note }: { readonly name: string; readonly note: string | undefined }) {
  if (note === undefined) return name;
  return (
    <span className="menu-noted">
      {name} <span className="small">{note}</span>
    </span>
  );
}
