// The query of the address, for the page's entry. It has a file of its own, because the entry must not load the router.

export const openingQuery = (): string => location.search;
