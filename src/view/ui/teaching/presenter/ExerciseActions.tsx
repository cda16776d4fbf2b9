/** Lists the actions of a class exercise in both lecture windows. */
export function ExerciseActions({ actions }: { readonly actions: readonly string[] }) {
  if (actions.length === 0) return null;
  return (
    <ul className="points rows gap-1 large digits" aria-label="Actions">
      {actions.map((action) => (
        <li key={action}>{action}</li>
      ))}
    </ul>
  );
}
