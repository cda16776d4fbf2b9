/** Copies text to the clipboard, with a fallback for plain HTTP, where the Clipboard API is unavailable. */

/** Copies a text after a click or key press. Rejects if the browser does not allow it. */
export async function copyToClipboard(text: string): Promise<void> {
  // The type of `navigator` does not say that the clipboard is missing on an insecure page.
  const clipboard: Clipboard | undefined = navigator.clipboard;
  if (clipboard !== undefined) return await clipboard.writeText(text);
  if (!copyWithExecCommand(text)) throw new Error("The browser blocked copying.");
  return undefined;
}

/** Copies `text` in a copy event. An invisible text is selected, because some browsers copy only a selection. */
function copyWithExecCommand(text: string): boolean {
  const selection = document.getSelection();
  const previousRange = selection !== null && selection.rangeCount > 0 ? selection.getRangeAt(0) : undefined;
  const mark = document.createElement("span");
  mark.className = "sr-only";
  mark.textContent = "copy";
  // While a modal dialog is open, only text inside it can be selected.
  (document.activeElement?.parentElement ?? document.body).append(mark);
  selection?.selectAllChildren(mark);
  let isCopied = false;
  const onCopy = (event: ClipboardEvent) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    event.clipboardData?.setData("text/plain", text);
    isCopied = event.clipboardData !== null;
  };
  addEventListener("copy", onCopy, { capture: true });
  document.execCommand("copy");
  removeEventListener("copy", onCopy, { capture: true });
  mark.remove();
  selection?.removeAllRanges();
  if (previousRange !== undefined) selection?.addRange(previousRange);
  return isCopied;
}
