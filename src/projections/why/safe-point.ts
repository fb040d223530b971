// The open transaction that kept garbage collection from going further.

import { t } from '../../language/translate.ts';
import { last, type Asked } from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { cause, type Cause } from './cause.ts';
import type { Journey } from './delays.ts';
import { requestOf } from './requests.ts';

/** PD puts the safe point just below the oldest reader that it knows, so the result itself names that reader. */
export function heldSafePoint(asked: Asked, { started, ended }: Journey): Cause[] {
  const { request } = started.event;
  const outcome = ended?.event.outcome;
  if (request.type !== 'gc' || request.safePoint !== null) return [];
  if (outcome?.status !== 'ok' || outcome.result.type !== 'gc') return [];
  const startTs = outcome.result.safePoint + 1;
  const begun = last(
    asked,
    'client/txn-begun',
    started.at,
    ({ event }) => event.startTs === startTs,
  );
  if (begun === null) return [];
  const txn = begun.event.name;
  const client = nodeName(begun.id.node);
  const sentence = t(
    '{client} had reported transaction {txn} as open, so PD kept the safe point below its start timestamp.',
    { client, txn },
  );
  const effect = t('the safe point had to stay below the start of transaction {txn}', {
    txn,
  });
  return [
    {
      ...cause('held-up', begun, sentence, () => requestOf(asked, begun.event.op)),
      gist: { effect },
    },
  ];
}
