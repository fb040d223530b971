// What is broken right now, for the count in the status line. Pure.

import { t } from '../../../language/translate.ts';
import { brokenThings, type Fault } from '../../../projections/topics/network/broken.ts';
import { faultWords, type FaultWords } from '../../../projections/topics/network/fault-words.ts';
import { brokenName } from '../../../projections/topics/rules/mutation-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import { parseNodeId, type RegionId } from '../../../tikv/ids.ts';
import type { ViewName } from '../../../projections/pictures/views/names.ts';

export interface ListedFault extends FaultWords {
  readonly key: string;
  readonly mend: readonly Command[];
}

export interface Seen {
  readonly view: ViewName;
  readonly region: RegionId;
  readonly isRuleSecret: boolean;
}

/** Only the two pictures of the cluster show faults, and only those of whole nodes and of cut links. */
function isInPicture(world: World, fault: Fault, { view, region }: Seen): boolean {
  if (view !== 'ring' && view !== 'weave') return false;
  const isOutside = (node: string): boolean =>
    view === 'ring' && parseNodeId(node)?.kind === 'store' && !world.replicas[node]?.[region];
  if (fault.type === 'cut') {
    const [{ from, to }] = fault.pair;
    const isDrawn = (node: string) => parseNodeId(node)?.kind === 'store' && !isOutside(node);
    return view === 'ring' && isDrawn(from) && isDrawn(to);
  }
  if (fault.type === 'isolated')
    return parseNodeId(fault.node)?.kind === 'store' && !isOutside(fault.node);
  const isOfNode = fault.type === 'down' || fault.type === 'destroyed' || fault.type === 'paused';
  return isOfNode && !isOutside(fault.node);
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

/** It is empty while the picture shows the only fault. */
export function faultsToCount(world: World, seen: Seen): ListedFault[] {
  const things = brokenThings(world);
  const rules = rulesOf(world, seen.isRuleSecret);
  const [only] = things;
  if (things.length + rules.length === 1 && only && isInPicture(world, only.fault, seen)) return [];
  return [
    ...things.map(({ key, fault, mend }) => ({ key, mend, ...faultWords(world, fault) })),
    ...rules,
  ];
}
