// On a phone the sentence about the money stands below the picture.

import type { Bytes } from '../../../base/bytes.ts';
import { bankOf } from '../../../projections/bank/bank.ts';
import { bankHeadline } from '../../../projections/bank/bank-headline.ts';
import { useModel } from '../../world/live.ts';

export function BankCaption({ keys }: { keys: readonly Bytes[] }) {
  const headline = useModel((world, now) => bankHeadline(world, bankOf(world, now, keys)), [keys]);
  return <p className="caption bank-caption">{headline}</p>;
}
