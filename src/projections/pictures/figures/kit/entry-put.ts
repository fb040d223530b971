// Reads the put in a log entry, whichever kind of key it writes.

import type { Bytes } from '../../../../base/bytes.ts';
import type { EntryContent } from '../../../../tikv/raftstore/event.ts';
import type { KeySpace } from '../../../../tikv/raftstore/key-space.ts';
import type { MapKey } from '../../../topics/pd/ordered-map.ts';
import { shownContent } from '../../../topics/raft/shown-content.ts';

export interface EntryPut extends MapKey {
  readonly value: Bytes;
}

/** The kind of key that a plain write's entry changes. */
export const spaceOfWrite = ({ type }: EntryContent): KeySpace => (type === 'txn' ? 'txn' : 'raw');

/** Whether a transaction's commit or a plain delete changes this transactional key, which then has no value in the log. */
export const hidesValue = (content: EntryContent, { space, key }: MapKey): boolean =>
  space === 'txn' &&
  content.type === 'txn' &&
  content.does === 'commit' &&
  content.keys.includes(key) &&
  putIn(content) === null;

/** Returns null for any other entry, including a delete and a step of a transaction. */
export function putIn(content: EntryContent): EntryPut | null {
  const put = shownContent(content);
  return put.type === 'put'
    ? { space: spaceOfWrite(content), key: put.key, value: put.value }
    : null;
}
