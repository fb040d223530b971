// What PD learns, what it decides, and what came of that.

import { equalPlain } from '../../base/plain.ts';
import { storeNode, type NodeId } from '../../tikv/ids.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import type { OperatorStep } from '../../tikv/pd/operator-types.ts';
import type { RuleGroup } from '../../tikv/pd/placement-rules.ts';
import type { EventLine } from '../words/event-line.ts';
import { duration, listed, nameIn, nodeName, plural } from '../state/format.ts';
import { strong, type Part } from '../words/line.ts';
import {
  planWords,
  rangeWords,
  reasonWords,
  ruleGroupWords,
  stepDoneWords,
} from '../words/operator-words.ts';
import { stepDownReason } from '../words/pd-group-words.ts';
import { verdictWords } from '../words/rule-words.ts';
import { storeCounts } from '../state/pd.ts';
import type { World } from '../state/world.ts';
import type { LinesTable } from './table.ts';

export const pd = {
  'pd/member-changed': ({ role, term }, { world, node }) =>
    role === 'Candidate'
      ? ofMember(
          node,
          `${nameIn(world, node)} asked PD’s other members for their votes in term ${term}`,
        )
      : null,
  'pd/lease-awaited': ({ holder, wait }, { world, node }) =>
    ofMember(
      node,
      `${nameIn(world, node)} won PD’s election, and waits ${duration(wait)} for the lease of ${nameIn(world, holder)} to end`,
    ),
  'pd/became-leader': ({ term }, { world, node }) =>
    ofMember(node, strong(`${nameIn(world, node)} became PD’s leader`), ` in term ${term}`),
  'pd/stepped-down': ({ why }, { world, node }) =>
    ofMember(
      node,
      strong(`${nameIn(world, node)} stopped leading PD`),
      `, because ${stepDownReason(why)}`,
    ),
  'pd/campaign-yielded': ({ to }, { world, node }) =>
    ofMember(
      node,
      `${nameIn(world, node)} keeps losing PD’s leadership, so it asked ${nameIn(world, to)} to take over`,
    ),
  'pd/bootstrapped': ({ region, by }) => {
    const node = storeNode(by);
    return line([node], `${nodeName(node)} bootstrapped the cluster with Region ${region.id}`);
  },
  'pd/store-changed': ({ store: { id, node, state } }, { world }) => {
    const before = world.pd.stores[id]?.state;
    return before === state
      ? null
      : line(
          [node],
          storeWords(nodeName(node), before, state, storeCounts(world.pd, id).regions > 0),
        );
  },
  'pd/region-learned': ({ region, leader, term }) => {
    const node = storeNode(leader.storeId);
    const words = `PD learned that ${nodeName(node)} leads Region ${region.id} in term ${term}`;
    return { ...line([node], words), region: region.id };
  },
  'pd/heartbeat-refused': ({ regionId: region, leader, verdict }) => {
    const by = storeNode(leader.storeId);
    const words = `PD ignored ${nodeName(by)}'s heartbeat of Region ${region}`;
    return { ...line([by], `${words}: ${verdictWords(verdict)}`), glyph: 'refused', region };
  },
  'pd/split-ids-given': ({ regionId: region, ids }) => {
    const regions = listed(ids.map((each) => String(each.regionId)));
    const words = `PD allocated ${ids.length === 1 ? 'the id' : 'the ids'} ${regions}`;
    return { ...line([], `${words} for the split of Region ${region}`), region };
  },
  'pd/command-refused': ({ reason }) => ({
    ...line([], strong('PD refused.'), ` ${reason}`),
    glyph: 'refused',
  }),
  'pd/slow-store-evicted': ({ store }) => {
    const node = storeNode(store);
    const found = strong(`PD found ${nodeName(node)} slow`);
    return line([node], found, ': its slow score is 100, so it must not lead any Region');
  },
  'pd/slow-store-released': ({ store }) => {
    const node = storeNode(store);
    return line([node], `PD no longer treats ${nodeName(node)} as slow`);
  },
  'pd/config-changed': (config, { world }) => line([], configWords(world, config)),

  'pd/operator-created': ({ operator: { regionId: region, reason, steps } }) => {
    const what = strong(`PD will ${planWords(region, steps)}`);
    return { ...line(nodesOf(steps), what, `, because ${reasonWords(reason)}`), region };
  },
  'pd/operator-step-finished': ({ operator, step, regionId: region }, { world }) => {
    const done = world.pd.operators[operator]?.plan.steps[step];
    if (done === undefined) return null;
    return { ...line(nodesOf([done]), stepDoneWords(region, done)), region };
  },
  'pd/operator-ended': ({ regionId: region, status, why }) => {
    const words = `PD ${ENDS[status]} its operator on Region ${region}`;
    return { ...line([], `${words}${why === null ? '' : `: ${why}`}`), region };
  },
} satisfies LinesTable<'pd'>;

const line = (nodes: readonly NodeId[], ...pieces: (string | Part)[]): EventLine => ({
  glyph: 'pd',
  family: 'pd',
  nodes: ['pd1', ...nodes],
  pieces,
});

const ofMember = (member: NodeId, ...pieces: (string | Part)[]): EventLine => ({
  ...line([], ...pieces),
  nodes: [member],
});

type StoreState = Extract<PdEvent, { type: 'pd/store-changed' }>['store']['state'];

function storeWords(
  name: string,
  before: StoreState | undefined,
  state: StoreState,
  holdsRegions: boolean,
): string {
  switch (state) {
    case 'Up':
      if (before === undefined) return `${name} registered with PD`;
      return before === 'Offline' ? `PD keeps ${name} after all` : `PD heard from ${name} again`;
    case 'Offline':
      return `PD started to move everything off ${name}`;
    case 'Tombstone':
      return `PD removed ${name} from the cluster${holdsRegions ? ' for good' : ': it holds no Region'}`;
    case 'Disconnected':
    case 'Down':
      if (before === 'Offline')
        return `PD keeps ${name} after all, but its heartbeats do not arrive`;
      return `PD marked ${name} as ${state.toLowerCase()}: its heartbeats do not arrive`;
  }
}

type Config = Extract<PdEvent, { type: 'pd/config-changed' }>;

/** What is new. */
function configWords({ pd: known }: World, config: Config): string {
  const { maxReplicas, locationLabels, isolationLevel, rules, limits, pinned = [] } = config;
  if (rules.length < known.rules.length)
    return `PD dropped the placement rules of ${listed(without(known.rules, rules))}`;
  const changed = rules.find((group) => !known.rules.some((each) => equalPlain(each, group)));
  if (changed !== undefined)
    return `PD will place replicas by ${changed.id}: ${ruleGroupWords(changed)}, for ${rangeWords(changed)}`;
  if (!equalPlain(pinned, known.pinned))
    return pinned.length === 0
      ? 'PD may move every Region again'
      : `PD will only repair the Regions of ${listed(pinned.map(({ id }) => id))}, not move them`;
  if (isolationLevel !== known.isolationLevel)
    return isolationLevel === ''
      ? 'PD may put replicas of a Region on stores with the same labels'
      : `PD will never put two replicas of a Region into one ${isolationLevel}`;
  if (!equalPlain(limits, known.limits)) return `PD changed its store limits`;
  if (maxReplicas !== known.maxReplicas || locationLabels.join() === known.locationLabels.join())
    return `PD will keep ${plural(maxReplicas, 'replica')} of each Region`;
  return locationLabels.length === 0
    ? 'PD will ignore locations when it places replicas'
    : `PD will spread replicas by ${listed(locationLabels)}`;
}

const without = (all: readonly RuleGroup[], left: readonly RuleGroup[]): string[] =>
  all.map(({ id }) => id).filter((id) => !left.some((group) => group.id === id));

const ENDS = {
  SUCCESS: 'finished',
  CANCELED: 'canceled',
  REPLACED: 'replaced',
  EXPIRED: 'never started',
  TIMEOUT: 'timed out on',
} as const;

/** The stores that steps are about. */
function nodesOf(steps: readonly OperatorStep[]): NodeId[] {
  const ids = steps.flatMap((step) => [
    ...('fromStore' in step ? [step.fromStore] : []),
    ...('toStore' in step ? [step.toStore] : []),
    ...('promote' in step ? [...step.promote, ...step.demote].map(({ storeId }) => storeId) : []),
  ]);
  return [...new Set(ids)].map(storeNode);
}
