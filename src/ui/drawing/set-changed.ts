// Updates the DOM directly for per-frame changes, bypassing React. Unchanged values are skipped, because any write
// invalidates the layout.

export function setChanged(element: Element | null, name: string, value: string): void {
  if (element?.getAttribute(name) !== value) element?.setAttribute(name, value);
}

/** Reuses the text node, because replacing it would make the browser check every `:has()` rule of its ancestors. */
export function setText(element: Element | null, text: string): void {
  if (element === null || element.textContent === text) return;
  const { firstChild, lastChild } = element;
  if (firstChild instanceof Text && firstChild === lastChild) firstChild.data = text;
  else element.textContent = text;
}
