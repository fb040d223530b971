// The globals that the page's state stores need in Node.

/** Builds the fake globals. As in a browser, the items in `localStorage` are own properties of that object. */
export function pageGlobals(
  stored: Readonly<Record<string, string>> = {},
): Record<string, unknown> {
  const items: Record<string, string> = Object.create({
    getItem: (name: string) => items[name] ?? null,
    setItem: (name: string, text: string) => (items[name] = text),
    removeItem: (name: string) => delete items[name],
  });
  return {
    localStorage: Object.assign(items, stored),
    location: new URL('https://loom.example/'),
    navigator: {},
    addEventListener: () => undefined,
  };
}
