// A put or delete on a transactional key is logged as a one-phase commit, but is shown as the plain write that it is.

import type { EntryContent } from '../../../tikv/raftstore/event.ts';

/** Returns the content to display. Do not use it to derive a store's data, because the key may not be raw. */
export function shownContent(content: EntryContent): EntryContent {
  if (content.type !== 'txn' || content.plain === undefined) return content;
  const { key, value } = content.plain;
  return value === null ? { type: 'delete', key } : { type: 'put', key, value };
}
