// On a phone the sentence about the money stands below the picture.

import type { Bytes } from '../../../base/bytes.ts';
import { bankOf } from '../../../projections/facts/bank.ts';
import { bankHeadline } from '../../../projections/words/bank-headline.ts';
import { useModel } from '../../session/live.ts';

export function BankCaption({ keys }: { keys: readonly Bytes[] }) {
  const headline = useModel((world, now) => bankHeadline(world, bankOf(world, now, keys)), [keys]);
  return <p className="caption bank-caption">{headline}</p>;
}
