// What the learner's own rules said, for any answer to `why`.

import type { NodeId } from '../../tikv/ids.ts';
import { nodeName } from '../state/format.ts';
import { answerWords, yesOrNo } from '../words/written-words.ts';
import { reason, type Asked, type Reason, type RecordOf } from './reason.ts';
import { last } from './search.ts';

/** The newest answer that differed from TiKV's, or else the newest of all. With a store, only its own count. */
export function writtenReasons(asked: Asked, store: NodeId | null): Reason[] {
  const { world } = asked;
  if (!world.hasStrayed && Object.keys(world.written).length === 0) return [];
  const newest = (mustDiffer: boolean) =>
    last(
      asked,
      'node/rule-asked',
      world.at,
      ({ id, event }) =>
        (store === null || id.node === store) && (!mustDiffer || event.said !== event.tikvSays),
    );
  const record = newest(true) ?? newest(false);
  return record === null ? [] : [answerReason(record)];
}

export function answerReason(record: RecordOf<'node/rule-asked'>): Reason {
  const { id, event } = record;
  const other = event.said === event.tikvSays ? '' : `, where TiKV says ${yesOrNo(event.tikvSays)}`;
  const said = `On ${nodeName(id.node)}, your rule said ${yesOrNo(event.said)}${other}`;
  return reason(`${said}: ${answerWords(event)}`, record);
}
