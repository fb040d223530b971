// The shape of a lock, and what stands in it.

export const diamond = (r: number): string => `M0 ${-r}L${r} 0L0 ${r}L${-r} 0Z`;

/** It has room for one character. */
export const letterOf = (name: string): string => name.slice(0, 1);
