// Builds the event list's lines for PD: its elections, the reports it receives, and its operators.

import { equalPlain } from '../../../base/plain.ts';
import { rich, type TextPart } from '../../../language/translate.ts';
import type { EventOfType } from '../../../sim/record.ts';
import { PD_NODE, storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { OperatorPlan, OperatorStep } from '../../../tikv/pd/operator-types.ts';
import type { RuleGroup } from '../../../tikv/pd/placement-rules.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import type { EventLine } from '../../topics/wording/event-line.ts';
import { duration, listed, nameIn, nodeName } from '../../state/format.ts';
import {
  planWords,
  encodedRangeWords,
  reasonWords,
  stepDoneWords,
} from '../../topics/pd/operator-words.ts';
import { ruleGroupWords } from '../../topics/pd/rule-group-words.ts';
import { stepDownReason } from '../../topics/pd/pd-group-words.ts';
import { verdictWords } from '../../topics/rules/rule-words.ts';
import type { Actor } from '../../topics/wording/perspective.ts';
import { storeCounts } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { lineOf, type LinesTable } from './lines-table.ts';

export const pdLines = {
  'pd/member-changed': ({ role, term }, { world, node }) => {
    if (role !== 'Candidate') return null;
    const parts = rich('{member} asked PD’s other members for their votes in term {term}', {
      member: nameIn(world, node),
      term,
    });
    return lineOf('pd', 'pd', parts);
  },
  'pd/lease-awaited': ({ holder, wait }, { world, node }) => {
    const parts = rich(
      '{member} won PD’s election, and waits {wait} for the lease of {holder} to end',
      {
        member: nameIn(world, node),
        wait: duration(wait),
        holder: nameIn(world, holder),
      },
    );
    return lineOf('pd', 'pd', parts);
  },
  'pd/became-leader': ({ term }, { world, node }) => {
    const parts = rich('<strong>{member} became PD’s leader</strong> in term {term}', {
      member: nameIn(world, node),
      term,
    });
    return lineOf('pd', 'pd', parts);
  },
  'pd/stepped-down': ({ why }, { world, node }) => {
    const parts = rich('<strong>{member} stopped leading PD</strong>, because {reason}', {
      member: nameIn(world, node),
      reason: stepDownReason(why),
    });
    return lineOf('pd', 'pd', parts);
  },
  'pd/campaign-yielded': ({ to }, { world, node }) => {
    const parts = rich('{member} keeps losing PD’s leadership, so it asked {heir} to take over', {
      member: nameIn(world, node),
      heir: nameIn(world, to),
    });
    return lineOf('pd', 'pd', parts);
  },
  'pd/bootstrapped': ({ region, by }) => {
    const node = storeNode(by);
    const parts = rich('{store} bootstrapped the cluster with Region {region}', {
      store: nodeName(node),
      region: region.id,
    });
    return pdLine([node], parts);
  },
  'pd/store-changed': ({ store }, { world }) =>
    world.pd.stores[store.id]?.state === store.state
      ? null
      : pdLine([store.node], storeParts(world, store)),
  'pd/region-learned': ({ region: { id: region }, leader, term }) => {
    const node = storeNode(leader.storeId);
    const parts = rich('PD learned that {store} leads Region {region} in term {term}', {
      store: nodeName(node),
      region,
      term,
    });
    return regionLine(region, [node], parts);
  },
  'pd/heartbeat-refused': ({ regionId: region, leader, verdict }) => {
    const node = storeNode(leader.storeId);
    const parts = rich("PD ignored {store}'s heartbeat of Region {region}: {reason}", {
      store: nodeName(node),
      region,
      reason: verdictWords(verdict),
    });
    return { ...regionLine(region, [node], parts), glyph: 'refused' };
  },
  'pd/split-ids-given': ({ regionId: region, ids }) => {
    const parts = rich(
      'PD allocated {count, plural, one {the id} other {the ids}} {ids} for the split of Region {region}',
      { count: ids.length, ids: listed(ids.map((each) => String(each.regionId))), region },
    );
    return regionLine(region, [], parts);
  },
  'pd/command-refused': ({ reason }) => ({
    ...pdLine([], rich('<strong>PD refused.</strong> {reason}', { reason: journalWords(reason) })),
    glyph: 'refused',
  }),
  'pd/slow-store-evicted': ({ store }) => {
    const node = storeNode(store);
    const parts = rich(
      '<strong>PD found {store} slow</strong>: its slow score is 100, so it must not lead any Region',
      { store: nodeName(node) },
    );
    return pdLine([node], parts);
  },
  'pd/slow-store-released': ({ store }) => {
    const node = storeNode(store);
    return pdLine([node], rich('PD no longer treats {store} as slow', { store: nodeName(node) }));
  },
  'pd/config-changed': (config, { world }) => pdLine([], configParts(world, config)),

  'pd/operator-created': ({ operator: plan }) => ({
    ...regionLine(plan.regionId, nodesOf(plan.steps), planParts(plan, 'you')),
    act: { type: 'operator', plan },
  }),
  'pd/operator-step-finished': ({ operator, step, regionId: region }, { world }) => {
    const done = world.pd.operators[operator]?.plan.steps[step];
    if (done === undefined) return null;
    return regionLine(region, nodesOf([done]), [
      { text: stepDoneWords(region, done), tone: 'plain' },
    ]);
  },
  'pd/operator-ended': ({ regionId: region, status, why }) => {
    const ending = ENDINGS[status](region);
    const parts =
      why === null ? ending : rich('{ending}: {reason}', { ending, reason: journalWords(why) });
    return regionLine(region, [], parts);
  },
} satisfies LinesTable<'pd'>;

export const planParts = ({ regionId, steps, reason }: OperatorPlan, actor: Actor): TextPart[] =>
  rich('<strong>PD will {operation}</strong>, because {reason}', {
    operation: planWords(regionId, steps),
    reason: reasonWords(reason, actor),
  });

const pdLine = (nodes: readonly NodeId[], parts: readonly TextPart[]): EventLine => ({
  glyph: 'pd',
  family: 'pd',
  nodes: [PD_NODE, ...nodes],
  parts,
});

const regionLine = (
  region: RegionId,
  nodes: readonly NodeId[],
  parts: readonly TextPart[],
): EventLine => ({ ...pdLine(nodes, parts), region, namesRegion: true });

type ChangedStore = EventOfType<'pd/store-changed'>['store'];

function storeParts({ pd: known }: World, { id, node, state }: ChangedStore): TextPart[] {
  const store = nodeName(node);
  const before = known.stores[id]?.state;
  switch (state) {
    case 'Up':
      if (before === undefined) return rich('{store} registered with PD', { store });
      return before === 'Offline'
        ? rich('PD keeps {store} after all', { store })
        : rich('PD heard from {store} again', { store });
    case 'Offline':
      return rich('PD started to move everything off {store}', { store });
    case 'Tombstone':
      return storeCounts(known, id).regions > 0
        ? rich('PD removed {store} from the cluster for good', { store })
        : rich('PD removed {store} from the cluster: it holds no Region', { store });
    case 'Disconnected':
    case 'Down':
      return before === 'Offline'
        ? rich('PD keeps {store} after all, but its heartbeats do not arrive', { store })
        : rich(
            'PD marked {store} as {state, select, Down {down} other {disconnected}}: its heartbeats do not arrive',
            { store, state },
          );
  }
}

type Config = EventOfType<'pd/config-changed'>;

/** Describes what changed in PD's configuration, by comparing the event's full configuration with the previous one. */
function configParts({ pd: known }: World, config: Config): TextPart[] {
  const { maxReplicas, locationLabels, isolationLevel, rules, limits, pinned = [] } = config;
  if (rules.length < known.rules.length)
    return rich('PD dropped the placement rules of {groups}', {
      groups: listed(droppedIds(known.rules, rules)),
    });
  const changed = rules.find((group) => !known.rules.some((each) => equalPlain(each, group)));
  if (changed !== undefined)
    return rich('PD will place replicas by {group}: {rules}, for {keys}', {
      group: changed.id,
      rules: ruleGroupWords(changed),
      keys: encodedRangeWords(changed),
    });
  if (!equalPlain(pinned, known.pinned))
    return pinned.length === 0
      ? rich('PD may move every Region again')
      : rich('PD will only repair the Regions of {labels}, not move them', {
          labels: listed(pinned.map(({ id }) => id)),
        });
  if (isolationLevel !== known.isolationLevel)
    return isolationLevel === ''
      ? rich('PD may put replicas of a Region on stores with the same labels')
      : rich('PD will never put two replicas of a Region into one {isolationLevel}', {
          isolationLevel,
        });
  if (!equalPlain(limits, known.limits)) return rich('PD changed its store limits');
  if (maxReplicas !== known.maxReplicas || locationLabels.join() === known.locationLabels.join())
    return rich(
      'PD will keep {maxReplicas, plural, one {# replica} other {# replicas}} of each Region',
      { maxReplicas },
    );
  return locationLabels.length === 0
    ? rich('PD will ignore locations when it places replicas')
    : rich('PD will spread replicas by {labels}', { labels: listed(locationLabels) });
}

const droppedIds = (all: readonly RuleGroup[], remaining: readonly RuleGroup[]): string[] =>
  all.map(({ id }) => id).filter((id) => !remaining.some((group) => group.id === id));

const ENDINGS = {
  SUCCESS: (region) => rich('PD finished its operator on Region {region}', { region }),
  CANCELED: (region) => rich('PD canceled its operator on Region {region}', { region }),
  REPLACED: (region) => rich('PD replaced its operator on Region {region}', { region }),
  EXPIRED: (region) => rich('PD never started its operator on Region {region}', { region }),
  TIMEOUT: (region) => rich('PD timed out on its operator on Region {region}', { region }),
} satisfies Record<string, (region: RegionId) => TextPart[]>;

/** Returns the stores involved in an operator's steps. */
function nodesOf(steps: readonly OperatorStep[]): NodeId[] {
  const ids = steps.flatMap((step) => [
    ...('fromStore' in step ? [step.fromStore] : []),
    ...('toStore' in step ? [step.toStore] : []),
    ...('promote' in step ? [...step.promote, ...step.demote].map(({ storeId }) => storeId) : []),
  ]);
  return [...new Set(ids)].map(storeNode);
}
