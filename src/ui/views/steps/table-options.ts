// Holds what the user chose in the table of transactions, and lets a link carry it: expanded steps, added keys and
// earlier transactions.

import { useState } from 'react';
import { bytesOfHex, hexOf } from '../../../base/bytes.ts';
import type { StepsTableOptions } from '../../../projections/pictures/steps/steps-table.ts';
import { useViewFocus } from '../../state/view/view-focus.ts';

/** Returns a name such as `table-older-10-open-52-key-616e6e`, or undefined if nothing was chosen. */
function nameOf({ older, folds = {}, keys = [] }: StepsTableOptions): string | undefined {
  const parts = [
    ...(older === undefined ? [] : [`older-${older}`]),
    ...Object.entries(folds).map(([step, isOpen]) => `${isOpen ? 'open' : 'closed'}-${step}`),
    ...keys.map((key) => `key-${hexOf(key)}`),
  ];
  return parts.length === 0 ? undefined : `table-${parts.join('-')}`;
}

function optionsNamed(name: string): StepsTableOptions {
  const older = /older-(\d+)/.exec(name)?.[1];
  const folds = [...name.matchAll(/(open|closed)-(\d+)/g)];
  const keys = [...name.matchAll(/key-(\w+)/g)];
  return {
    ...(older !== undefined && { older: Number(older) }),
    folds: Object.fromEntries(folds.map(([, state, step]) => [Number(step), state === 'open'])),
    keys: keys.flatMap(([, hex = '']) => bytesOfHex(hex) ?? []),
  };
}

export function useTableOptions(): [StepsTableOptions, (options: StepsTableOptions) => void] {
  const [options, setOptions] = useState<StepsTableOptions>({});
  useViewFocus(nameOf(options), /^table-(.+)$/, (name) => setOptions(optionsNamed(name)));
  return [options, setOptions];
}
