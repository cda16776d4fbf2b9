/** A menu item's name, with an optional note on a second line. */
export function MenuItemLabel({ name, note }: { readonly name: string; readonly note: string | undefined }) {
  if (note === undefined) return name;
  return (
    <span className="menu-noted">
      {name} <span className="small">{note}</span>
    </span>
  );
}
