// The query of the address, for the page's entry. It has a file of its own, because the entry must not load the router.

export const openingQuery = (): string => location.search;

/** Whether the page is `?embed`, as the script in index.html has found. Tests in Node have no document. */
export const isEmbedScreen = (): boolean =>
  globalThis.document?.documentElement?.dataset['embed'] !== undefined;
