// Produces the text of the activity list: a sentence for each item, and an explanation for each kind of item.

import { byType, type ByType } from '../../../base/by-type.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { storeNode, type Micros } from '../../../tikv/ids.ts';
import type { OperatorPlan } from '../../../tikv/pd/operator-types.ts';
import { movesOf } from '../../state/pd.ts';
import { commandText } from '../../topics/commands/command-words.ts';
import { journalWords } from '../../topics/journal/journal-sentences.ts';
import { duration, listed, nameIn, nodeName, nodeNames } from '../../state/format.ts';
import type { ActivityItem, SingleEvent, ActivityTopic } from '../../state/activity.ts';
import type { World } from '../../state/world.ts';
import { needSentence } from '../../topics/raft/catch-up-words.ts';
import { keysWord, nameWord } from '../../topics/transactions/txn-words.ts';
import { asSentence, withoutPeriod } from '../../topics/wording/line.ts';
import { endedHeadline } from '../../topics/clients/outcome-words.ts';
import { actorSubject, AS_USER, type Perspective } from '../../topics/wording/perspective.ts';
import { changeText, requestsText, keepingUpText } from './traffic-rows.ts';
import { fewKeys } from '../../topics/clients/request-words.ts';
import { isRequestsLoad } from '../../../tikv/client/load.ts';

/** An invariant violation. The checkers run outside the simulation, so violations are not part of `World`. */
export interface BrokenInvariant {
  readonly name: string;
  readonly at: Micros;
  /** The number of the journal record that violated the invariant. */
  readonly record: number;
}

export function itemText(item: ActivityItem, perspective: Perspective = AS_USER): string {
  const { count } = item;
  switch (item.type) {
    case 'single': {
      const sentence = byType(SINGLE_EVENT_TEXTS, item.single, perspective);
      if (count === 1) return sentence;
      return t('{what} ({count, number} times).', { what: withoutPeriod(sentence), count });
    }
    case 'elections':
      return electionsText(item);
    case 'tie': {
      if (count > 1) return t('Candidates split the vote {count, number} times.', { count });
      const stores = nodeNames(item.stores);
      return item.isOnlyRegion
        ? t('{stores} split the vote.', { stores })
        : t('{stores} split the vote in Region {region}.', { stores, region: item.region });
    }
    case 'vote-refused':
      return t('{store} refused {candidate} a {pre, select, true {pre-vote} other {vote}}.', {
        store: nodeName(item.store),
        candidate: nodeName(item.candidate),
        pre: item.pre,
      });
    case 'prewrite-rejected':
      return t('{store} rejected {client}’s prewrite of {keys}.', {
        store: nodeName(item.store),
        client: item.client,
        keys: fewKeys(item.keys),
      });
    case 'discarded':
      return t('{store} discarded its write of {keys}.', {
        store: nodeName(item.store),
        keys: fewKeys(item.keys),
      });
    case 'caught-up':
      return t(
        '{store} caught up from {snapshots, plural, =0 {the log} one {a snapshot} other {# snapshots}}.',
        { store: nodeName(item.store), snapshots: item.snapshots },
      );
    case 'locked':
      return t('{txn} locked {keys}.', { txn: nameWord(item.txn), keys: fewKeys(item.keys) });
    case 'lock-settled':
      return t(
        '{client} {status, select, committed {committed} pushed {read past} other {rolled back}} the lock on {key}.',
        { client: item.client, status: item.status, key: keysWord([item.key]) },
      );
    case 'splits': {
      const { region, before, after } = item;
      const keys = fewKeys(item.keys, String);
      if (count === 1)
        return item.byLoad
          ? t('Heavy reads split Region {region} at {keys}.', { region, keys })
          : t('Region {region} split at {keys}.', { region, keys });
      if (before === 1)
        return item.byLoad
          ? t('Heavy reads split 1 Region into {after, number}.', { after })
          : t('1 Region split into {after, number}.', { after });
      // `before` counts all Regions, of which only some may have split.
      return t(
        '{count, number} splits{byLoad, select, true {, caused by heavy reads,} other {}} took the cluster from {before, number} to {after, number} Regions.',
        { count, byLoad: item.byLoad === true, before, after },
      );
    }
    case 'merges': {
      const { source, target, after } = item;
      return count === 1
        ? t('Region {source} merged into Region {target}.', { source, target })
        : t('{count, number} merges left {after, plural, one {# Region} other {# Regions}}.', {
            count,
            after,
          });
    }
    case 'replica-moves':
      if (item.each !== null)
        return t('Each store now has {count, plural, one {# replica} other {# replicas}}.', {
          count: item.each,
        });
      return count === 1
        ? moveText(item.plan)
        : t('PD made {count, number} changes to replicas.', { count });
    case 'leader-moves':
      return count === 1 ? moveText(item.plan) : t('PD moved {count, number} leaders.', { count });
    case 'traffic':
      return keepingUpText(item);
    case 'load': {
      const { client, failed } = item;
      return failed === 0
        ? t('{client} made {count, plural, one {# request} other {# requests}}.', { client, count })
        : t(
            '{client} made {count, plural, one {# request} other {# requests}}, and {failed, number} did not succeed.',
            { client, count, failed },
          );
    }
  }
}

const SINGLE_EVENT_TEXTS: ByType<SingleEvent, string, [perspective: Perspective]> = {
  command: commandSentence,
  setup: ({ converted, written, started }) =>
    paragraph([
      started.length === 0 ? null : t('Loom started {clients}.', { clients: listed(started) }),
      converted.length === 0
        ? null
        : t('Loom made {keys} transactional.', { keys: keysWord(converted) }),
      written.length === 0 ? null : t('Loom wrote {keys}.', { keys: keysWord(written) }),
    ]),
  operation: ({ operation, reader }) =>
    asSentence(endedHeadline(reader ?? operation.client, operation)),
  'client-died': ({ client }) => t('{client} died during its commit.', { client }),
  'merge-rolled-back': ({ region }) => t('Region {region}’s merge was rolled back.', { region }),
  // Use the member's full name, such as PD1, because leader changes occur only when PD has several members.
  'pd-leader': ({ member }) => t('{member} became PD’s leader.', { member: member.toUpperCase() }),
  'pd-refused': ({ reason }) =>
    t('PD refused. {reason}.', { reason: withoutPeriod(journalWords(reason)) }),
  'store-down': ({ store }) => t('PD marked {store} as down.', { store: nodeName(store) }),
  'store-empty': ({ store }) =>
    t('{store} has left the cluster for good.', { store: nodeName(store) }),
};

/** Describes a command for the activity list, with simpler wording than the event list for commands that beginners use. */
function commandSentence(
  {
    given: issued,
    hitsLeader,
    traffic,
    requests,
  }: Omit<Extract<SingleEvent, { type: 'command' }>, 'type'>,
  perspective: Perspective,
): string {
  const { command } = issued;
  const actor = actorSubject(perspective.actor);
  const node = 'node' in command && command.node !== null ? nameIn(issued, command.node) : '';
  if (command.type === 'kill')
    return hitsLeader
      ? t('{actor} killed {node}, the leader.', { actor, node })
      : t('{actor} killed {node}.', { actor, node });
  if (command.type === 'pause')
    return hitsLeader
      ? t('{actor} paused {node}, the leader.', { actor, node })
      : t('{actor} paused {node}.', { actor, node });
  if (command.type === 'restart') return t('{actor} restarted {node}.', { actor, node });
  if (command.type === 'load' && command.load.kind === 'traffic')
    return changeText(actor, traffic, command.load);
  if (command.type === 'load' && isRequestsLoad(command.load))
    return requestsText(actor, requests, command.load);
  if (traffic && command.type === 'load-stop' && !command.isShared)
    return t('{actor} stopped the traffic.', { actor });
  if (traffic && command.type === 'admin' && command.request.type === 'split')
    return t('{actor} split the data.', { actor });
  if (command.type === 'load') return t('{actor} started a load.', { actor });
  if (command.type === 'kill-at' && command.step !== null)
    return t('{actor} set {node} to die mid-commit.', { actor, node });
  if (command.type === 'join') return t('{actor} added {node}.', { actor, node });
  if (command.type === 'pd' && command.request.type === 'delete-store') {
    const store = nodeName(storeNode(command.request.store));
    return t('{actor} asked PD to retire {store}.', { actor, store });
  }
  return asSentence(commandText(issued, perspective) ?? '');
}

function electionsText(item: ActivityItem & { readonly type: 'elections' }): string {
  const { count, regions, stores, term, isOnlyRegion, gap } = item;
  const [region = 0] = regions;
  const winner = nodeName(item.store);
  if (gap !== undefined && count === regions.length) {
    const winners = nodeNames(stores.toSorted());
    const time = duration(gap.to - gap.from);
    return isOnlyRegion
      ? t('{stores} took over after {time}.', { stores: winners, time })
      : t(
          '{stores} took over {count, plural, one {Region {region}} other {# Regions}} after {time}.',
          { stores: winners, count, region, time },
        );
  }
  if (count > 2 * regions.length)
    return t('Leaders came and went in {count, number} elections.', { count });
  if (regions.length > 1)
    return t('{stores} took over {count, number} Regions.', {
      stores: nodeNames(stores.toSorted()),
      count: regions.length,
    });
  return isOnlyRegion
    ? t('{winner} was elected leader in term {term}.', { winner, term })
    : t('{winner} took over Region {region}.', { winner, region });
}

function moveText({ regionId: region, steps }: OperatorPlan): string {
  const { added, removed } = movesOf({ steps });
  const to = nodeNames(added);
  const from = nodeNames(removed);
  if (to !== '' && from !== '')
    return t('PD moved Region {region} from {from} to {to}.', { region, from, to });
  if (to !== '') return t('PD copied Region {region} to {to}.', { region, to });
  if (from !== '') return t('PD removed Region {region} from {from}.', { region, from });
  return t('PD gave Region {region} a new leader.', { region });
}

type Kind = ActivityTopic | Exclude<ActivityItem['type'], 'single'>;

const kindOf = (item: ActivityItem): Kind => (item.type === 'single' ? item.topic : item.type);

const EXPLANATIONS: Readonly<Record<Kind, (() => string) | null>> = {
  kill: () => t('A killed node loses its memory and keeps its disk.'),
  'kill-client': () =>
    t('Any locks that a dead client holds stay until someone else resolves them.'),
  pause: () => t('A paused node loses nothing, but the others can’t tell it from a dead one.'),
  restart: () => t('A restarted node knows only what is on its disk.'),
  join: null,
  retire: () => t('A store can leave only after its replicas have moved to other stores.'),
  command: null,
  setup: null,
  convert: () => t('They were raw keys, which transactions cannot see. Their values are the same.'),
  write: () => t('A write is confirmed once a majority of the replicas have it on disk.'),
  commit: () => t('All of a transaction’s writes take effect at one timestamp.'),
  conflict: () =>
    t('If two transactions change a key at the same time, only one of them can commit.'),
  gc: () =>
    t(
      'Garbage collection keeps each key’s newest value at the safe point, and everything after it.',
    ),
  unknown: () => t('Without an answer, a client can’t tell whether its write happened.'),
  answer: null,
  refusal: null,
  'pd-leader': () =>
    t('A new leader of PD starts above every timestamp that the old one could have given out.'),
  'store-down': () => t('PD waits before it gives up on a silent store, because most come back.'),
  'store-empty': null,
  elections: () => t('A leader’s heartbeats keep the others from starting an election.'),
  splits: () => t('Each part is a Region with its own log and leader. No data is copied.'),
  merges: () =>
    t(
      'Two Raft groups became one, which saves heartbeats and elections. The data stayed where it was.',
    ),
  'merge-rolled-back': () =>
    t('A merge holds only for the target as it was when the source froze.'),
  'replica-moves': () =>
    t('A new replica gets a snapshot first, and then a vote. Only then can an old one go.'),
  'leader-moves': () => t('Moving a leader copies no data: another replica takes over.'),
  load: null,
  traffic: null,
  tie: () =>
    t(
      'Each voted for itself, so nobody has a majority. Random timers decide who tries again first.',
    ),
  discarded: () => t('That entry was never committed, so the new leader’s log replaced it.'),
  'caught-up': null,
  'vote-refused': null,
  'prewrite-rejected': null,
  locked: null,
  'lock-settled': null,
};

/** Returns the explanation for an activity item. Statements of guarantees are omitted while a safety rule is disabled. */
export function explanationOf(world: World, item: ActivityItem): string | null {
  const kind = kindOf(item);
  // The explanation is about new replicas, so omit it if the operator adds none.
  if (item.type === 'replica-moves' && !item.plan.steps.some(({ type }) => type === 'AddLearner'))
    return null;
  if (item.type === 'caught-up') return needSentence(world, item.need);
  const isGuarantee = ['write', 'commit', 'gc', 'discarded'].includes(kind);
  return isGuarantee && world.broken.length > 0 ? null : (EXPLANATIONS[kind]?.() ?? null);
}
