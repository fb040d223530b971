/** Checks whether a URL fragment is a shared link to a point in a recorded run. */
export const isLink = (fragment: string): boolean => /^#?m=/.test(fragment);
