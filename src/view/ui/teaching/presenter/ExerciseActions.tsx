/** Lists the actions of a class exercise in both lecture windows. */
export function ExerciseActions({ actions }: { readonly actions: readonly string[] }) {
  if (actions.length === 0) return null;
  return (
    <ul className="bullet-list stack gap-1 large tabular-nums" aria-label="Actions">
      {actions.map((action) => (
        <li key={action}>{action}</li>
      ))}
    </ul>
  );
}
