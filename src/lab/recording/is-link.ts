/** Tests whether a URL fragment is a shared link to a moment of a run. */
export const isLink = (fragment: string): boolean => /^#?m=/.test(fragment);
