// Reads the URL's query for the page's entry point, which must not load the router.

export const openingQuery = (): string => location.search;

/** Whether the page is in `?embed` mode, as detected by the script in index.html. Tests in Node have no document. */
export const isEmbedScreen = (): boolean =>
  globalThis.document?.documentElement?.dataset['embed'] !== undefined;
