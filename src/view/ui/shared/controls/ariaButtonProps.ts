/** Props that disable a button with `aria-disabled`, because the `disabled` attribute would make it lose the focus. */
export function ariaButtonProps(
  canPress: boolean,
  onPress: () => void,
): { readonly "aria-disabled": boolean; readonly onClick: () => void } {
  return { "aria-disabled": !canPress, onClick: () => (canPress ? onPress() : undefined) };
}
