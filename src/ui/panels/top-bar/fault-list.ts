// Lists the active faults and changed rules, for the fault count in the top bar.

import { t } from '../../../language/translate.ts';
import { activeFaults, type Fault } from '../../../projections/topics/network/active-faults.ts';
import { faultWords, type FaultWords } from '../../../projections/topics/network/fault-words.ts';
import { brokenName } from '../../../projections/topics/rules/mutation-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';

export interface ListedFault extends FaultWords {
  readonly key: string;
  /** The commands that repair the fault. */
  readonly mend: readonly Command[];
}

const rulesOf = (world: World, isRuleSecret: boolean): ListedFault[] => [
  ...world.broken.map((rule, i) => ({
    // Untranslated: this is an id.
    key: `rule ${i}`,
    words: isRuleSecret
      ? t('A rule is switched off')
      : t('The rule {rule} is switched off', { rule: brokenName(rule) }),
    mending: t('Restore the rule'),
    mend: [{ type: 'mutate', rule, on: false } as const],
  })),
  ...Object.keys(world.written).map((rule) => ({
    // Untranslated: this is an id.
    key: `written ${rule}`,
    words: t('A written rule replaces {rule}', { rule }),
    mending: t('Restore the rule'),
    mend: [{ type: 'write-rule', rule, text: null } as const],
  })),
];

/** Once PD has removed a destroyed store, nothing is left to repair. */
const isOver = ({ pd }: World, fault: Fault): boolean =>
  fault.type === 'destroyed' &&
  Object.values(pd.stores).some(({ node, state }) => node === fault.node && state === 'Tombstone');

export const faultsOf = (world: World, isRuleSecret: boolean): ListedFault[] => [
  ...activeFaults(world)
    .filter(({ fault }) => !isOver(world, fault))
    .map(({ key, fault, mend }) => ({ key, mend, ...faultWords(world, fault) })),
  ...rulesOf(world, isRuleSecret),
];
