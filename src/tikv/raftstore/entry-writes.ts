// Distinguishes the log entries that carry a client's data from those that Raft and the store add themselves.

import type { DescribedEntry } from './event.ts';

export const countWrites = (entries: readonly DescribedEntry[]): number =>
  entries.filter(({ content }) => content.type !== 'empty' && content.type !== 'admin').length;
