// Migrates the panel layouts that earlier releases stored. Their drawer was a list of its open parts, `logs` and `links`.

type StoredPanels = Readonly<Record<string, unknown>>;

/** The drawer now holds only the links, so it stays closed if it showed only the logs. */
export function withoutDrawerParts({ drawer, ...rest }: StoredPanels): StoredPanels {
  return Array.isArray(drawer) ? { ...rest, isDrawerOpen: drawer.includes('links') } : rest;
}
