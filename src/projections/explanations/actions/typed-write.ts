// Turns the value typed for a write in the Transactions tab into a step, or says why the tab cannot write it.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { World } from '../../state/world.ts';
import { lastSeen } from '../../topics/attempts/accesses.ts';
import { openUnit, unitsOf } from '../../topics/attempts/units.ts';
import { valueAt } from '../../topics/attempts/verdict.ts';
import { keysAfterConversion } from './key-kinds.ts';
import type { ManualStep } from './offer.ts';
import { additionObstacle, missingAccounts } from './step-offer.ts';
import { readTypedValue, type ValueContext } from './typed-value.ts';

export interface WriteTarget {
  readonly client: NodeId;
  readonly does: 'write' | 'insert';
  readonly key: Bytes;
}

export const valueContextOf = (world: World, { does }: WriteTarget): ValueContext => ({
  keys: [...missingAccounts(world), ...keysAfterConversion(world).map(({ key }) => key)],
  canChange: does === 'write',
});

/** The value that a change would start from: what the transaction last saw, or else what its read would return now. */
function baseValue(world: World, { client, key }: WriteTarget): Bytes | null {
  const unit = openUnit(unitsOf(world), client);
  const seen = unit && lastSeen(unit, key);
  if (seen !== undefined) return seen;
  const hasSnapshot = unit?.mode === 'optimistic' || unit?.mode === 'pessimistic';
  const startTs = hasSnapshot ? unit.attempts[0]?.startTs : null;
  if (startTs) return valueAt(world, key, startTs);
  return keysAfterConversion(world).findLast((each) => each.key === key)?.value ?? null;
}

export function typedWrite(
  world: World,
  target: WriteTarget,
  typed: string,
):
  | { readonly ok: true; readonly step: ManualStep }
  | { readonly ok: false; readonly reason: string } {
  const { does, key } = target;
  const read = readTypedValue(typed, valueContextOf(world, target));
  if (read.type === 'value') return { ok: true, step: { does, key, value: read.value } };
  if (read.type === 'formula')
    return {
      ok: false,
      reason: t(
        'This tab can only add or subtract a whole number of up to 12 digits. To write what you typed as it is, type ={typed}',
        { typed },
      ),
    };
  const reason = additionObstacle(key, baseValue(world, target));
  return reason === null
    ? { ok: true, step: { does: 'write', key, by: read.by } }
    : { ok: false, reason };
}
