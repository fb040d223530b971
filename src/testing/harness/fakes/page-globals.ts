// The globals that the page's stores need in Node.

/** The items of `localStorage` are its own properties, as they are in a browser. */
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
