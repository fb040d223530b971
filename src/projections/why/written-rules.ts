// What the learner's own rules said, for any answer to `why`.

import { t } from '../../language/translate.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { nodeName } from '../state/format.ts';
import { answerWords, yesOrNo } from '../rules/written-words.ts';
import { answer, type Root } from './cause.ts';
import { newest, type Asked, type RecordOf } from '../journal/search.ts';

/** The newest answer that differed from TiKV's, or else the newest of all. With a store, only its own count. */
export function writtenAnswers(asked: Asked, store: NodeId | null): Root[] {
  const { world } = asked;
  if (!world.hasStrayed && Object.keys(world.written).length === 0) return [];
  const find = (mustDiffer: boolean) =>
    newest(
      asked,
      'node/rule-asked',
      ({ id, event }) =>
        (store === null || id.node === store) && (!mustDiffer || event.said !== event.tikvSays),
    );
  const record = find(true) ?? find(false);
  return record === null ? [] : [writtenAnswer(record)];
}

export function writtenAnswer(record: RecordOf<'node/rule-asked'>): Root {
  const { id, event } = record;
  const store = nodeName(id.node);
  const said = yesOrNo(event.said);
  const reason = answerWords(event);
  return answer(
    record,
    event.said === event.tikvSays
      ? t('On {store}, your rule said {said}: {reason}.', { store, said, reason })
      : t('On {store}, your rule said {said}, where TiKV says {tikvSays}: {reason}.', {
          store,
          said,
          tikvSays: yesOrNo(event.tikvSays),
          reason,
        }),
  );
}
