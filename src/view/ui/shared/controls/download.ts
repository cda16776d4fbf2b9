/** Saves `content` as a file on the user's computer. */
export function download(name: string, content: Blob): void {
  const address = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  // The browser reads the content soon after the click. Without this line, the content would stay in memory.
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
