// Builds the side panel's details for PD or one of its members: its stores, operators and schedulers.

import { paragraph, t } from '../../../language/translate.ts';
import { capital, commas, duration, nameIn, nodeNames } from '../../../projections/state/format.ts';
import { storeCounts } from '../../../projections/state/pd.ts';
import type { World } from '../../../projections/state/world.ts';
import { isPdGroup, pdLeader, pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { journalWords } from '../../../projections/topics/journal/journal-sentences.ts';
import {
  planWords,
  progressWords,
  reasonWords,
  rejectionWords,
  stateWords,
} from '../../../projections/topics/pd/operator-words.ts';
import { memberWords } from '../../../projections/topics/pd/pd-group-words.ts';
import { shortfallsOf } from '../../../projections/topics/status/availability.ts';
import { repairWords } from '../../../projections/topics/status/repair-words.ts';
import { ageWords } from '../../../projections/topics/transactions/staleness.ts';
import { asSentence } from '../../../projections/topics/wording/line.ts';
import { storeNode, type Micros, type NodeId } from '../../../tikv/ids.ts';
import {
  field,
  firstRows,
  toNode,
  toRegion,
  type SelectionFacts,
  type Field,
  type FactTable,
} from './facts.ts';
import { stoppedWords } from './store-facts.ts';

export function pdFacts(world: World, node: NodeId, now: Micros): SelectionFacts {
  const isGroup = isPdGroup(world);
  return {
    title: isGroup
      ? t('Placement driver {name}', { name: nameIn(world, node) })
      : t('Placement driver'),
    state: stoppedWords(world, node) ?? (isGroup ? memberWords(world, node) : ''),
    remark: obstacleWords(world, now),
    parts: [
      storesTable(world),
      operatorsTable(world),
      { title: t('Schedulers'), fields: schedulerFields(world, now) },
      ...(isGroup ? [membersTable(world)] : []),
      { title: t('Timestamps'), fields: timestampFields(world) },
    ],
    links: ['figure-timestamps', 'evict-slow-stores'],
  };
}

/** How long a request that PD refused stays on display, in virtual time. */
const REFUSAL_SHOWN: Micros = 10_000_000;

/** Explains why PD is not making an expected move. */
function obstacleWords(world: World, now: Micros): string | null {
  const { refused } = world.pd;
  if (refused !== null && now - refused.at <= REFUSAL_SHOWN)
    return t('PD refused: {reason}', { reason: journalWords(refused.reason) });
  const { noSpare } = shortfallsOf(world);
  return noSpare.length === 0 || pdLeader(world) === null ? null : repairWords(world, noSpare, now);
}

const storesTable = ({ pd }: World): FactTable => ({
  title: t('Stores, as PD sees them'),
  heads: [t('Store'), t('state'), t('leaders'), t('Regions')],
  rows: Object.values(pd.stores).map(({ id, state }) => {
    const { leaders, regions } = storeCounts(pd, id);
    return [toNode(storeNode(id)), state, commas(leaders), commas(regions)];
  }),
});

const operatorsTable = ({ pd }: World): FactTable => ({
  heads: [t('Region'), t('Orders, newest first')],
  ...firstRows([...pd.ended, ...Object.values(pd.operators)].toReversed(), (operator) => {
    const { regionId, steps, reason } = operator.plan;
    const parts = [
      t('{plan}, because {reason}', {
        plan: planWords(regionId, steps),
        reason: reasonWords(reason),
      }),
      pd.ended.includes(operator) ? stateWords(operator) : progressWords(operator),
      operator.why && t('It ended because {reason}', { reason: journalWords(operator.why) }),
      rejectionWords(operator),
    ];
    return [toRegion(regionId), paragraph(parts.map((part) => part && asSentence(capital(part))))];
  }),
});

const schedulerFields = ({ pd }: World, now: Micros): Field[] =>
  pd.schedulers.map(({ name, pausedUntil, stores }) => {
    if (pausedUntil !== null && pausedUntil > now)
      return field(name, t('paused for {time}', { time: duration(pausedUntil - now) }));
    return field(name, nodeNames(stores.map(storeNode)));
  });

const membersTable = (world: World): FactTable => ({
  heads: [t('member'), t('role'), t('term')],
  rows: pdMembers(world).map((node) => [
    toNode(node, nameIn(world, node)),
    memberWords(world, node),
    String(world.pd.group.roles[node]?.term ?? ''),
  ]),
});

function timestampFields(world: World): Field[] {
  const { given, minResolvedTs } = world.pd;
  const issued = field(
    'tso',
    commas(given),
    t('Timestamps that it has issued, without the routine ones for stale reads.'),
  );
  if (!world.settings['resolved-ts.enable']) return [issued];
  const means = t(
    'The oldest timestamp that the stores with leaders have reported. Nothing more can commit up to it.',
  );
  return [issued, field('min-resolved-ts', ageWords(world, minResolvedTs), means)];
}
