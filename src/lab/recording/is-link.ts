/** Is the fragment of an address meant to be a link to a moment? */
export const isLink = (fragment: string): boolean => /^#?m=/.test(fragment);
