// "What happened" in words: a sentence for each item, and an explanation for the first item of each kind.

import { storeNode, type Micros } from '../../tikv/ids.ts';
import type { OperatorPlan } from '../../tikv/pd/operator-types.ts';
import { commas, listed, nodeName, nodeNames, plural } from '../state/format.ts';
import type { HistoryItem, Topic } from '../state/history.ts';
import type { World } from '../state/world.ts';
import { brokenWords } from './broken-words.ts';

/** A safety rule that was found broken. The checks run beside the journal, so the world does not hold these. */
export interface BrokenRule {
  readonly name: string;
  readonly at: Micros;
}

export interface HistoryLine {
  readonly at: Micros;
  readonly text: string;
  /** Null where an earlier line has explained it, or nothing needs explaining. */
  readonly why: string | null;
}

/** Newest first. */
export function historyLines(world: World, broken: readonly BrokenRule[] = []): HistoryLine[] {
  const explained = new Set<string | null>();
  const lines = world.history.map((item): HistoryLine => {
    const why = explanationOf(world, item);
    const isNew = !explained.has(why);
    explained.add(why);
    return { at: item.at, text: itemText(item), why: isNew ? why : null };
  });
  const rules = broken.map(({ name, at }) => ({ at, text: `${brokenWords(name)}.`, why: null }));
  return [...lines, ...rules].toSorted((a, b) => a.at - b.at).toReversed();
}

export function itemText(item: HistoryItem): string {
  const { count } = item;
  switch (item.type) {
    case 'single':
      return count === 1 ? item.text : `${item.text.slice(0, -1)} (${commas(count)} times).`;
    case 'elections':
      return electionsText(item);
    case 'splits':
      if (count === 1) return `Region ${item.region} split at ${listed(item.keys)}.`;
      return item.before === 1 && item.bySize
        ? `Writes split 1 Region into ${commas(item.after)}.`
        : `Splits took the cluster from ${plural(item.before, 'Region')} to ${commas(item.after)}.`;
    case 'merges':
      return count === 1
        ? `Region ${item.source} merged into Region ${item.target}.`
        : `${commas(count)} merges left ${plural(item.after, 'Region')}. The last was Region ${item.source} into Region ${item.target}.`;
    case 'replica-moves':
      if (item.each !== null)
        return `PD evened out the stores: ${plural(item.each, 'replica')} each.`;
      return count === 1 ? moveText(item.plan) : `PD made ${commas(count)} changes to replicas.`;
    case 'leader-moves':
      return count === 1 ? moveText(item.plan) : `PD moved ${commas(count)} leaders.`;
    case 'load': {
      const failed = item.failed === 0 ? '' : `, and ${commas(item.failed)} did not succeed`;
      return `${item.client} made ${plural(count, 'request')}${failed}.`;
    }
  }
}

function electionsText(item: HistoryItem & { readonly type: 'elections' }): string {
  const { count, regions, stores, term, isOnlyRegion } = item;
  const winner = nodeName(item.store);
  if (regions.length > 1)
    return `${nodeNames(stores.toSorted())} took over ${commas(regions.length)} Regions.`;
  if (count > 1)
    return `Region ${regions[0]} elected a leader ${commas(count)} times, most recently ${winner}.`;
  return isOnlyRegion
    ? `${winner} was elected leader in term ${term}.`
    : `${winner} took over Region ${regions[0]}.`;
}

function moveText({ regionId, steps }: OperatorPlan): string {
  const names = (ids: readonly number[]) => nodeNames(ids.map(storeNode));
  const to = names(steps.flatMap((step) => (step.type === 'AddLearner' ? step.toStore : [])));
  const from = names(steps.flatMap((step) => (step.type === 'RemovePeer' ? step.fromStore : [])));
  if (to !== '' && from !== '') return `PD moved Region ${regionId} from ${from} to ${to}.`;
  if (to !== '') return `PD copied Region ${regionId} to ${to}.`;
  if (from !== '') return `PD removed Region ${regionId} from ${from}.`;
  return `PD gave Region ${regionId} a new leader.`;
}

const EXPLANATIONS: Readonly<
  Record<Topic | Exclude<HistoryItem['type'], 'single'>, string | null>
> = {
  kill: 'A killed node loses its memory and keeps its disk.',
  'kill-client': 'Any locks that a dead client holds stay until someone else resolves them.',
  pause: 'A paused node loses nothing, but the others can’t tell it from a dead one.',
  restart: 'A restarted node knows only what is on its disk.',
  join: 'A new store starts empty. PD moves replicas to it only if that evens out the data, which takes several Regions.',
  retire: 'A store can leave only after its replicas have moved to other stores.',
  command: null,
  write: 'A write is confirmed once a majority of the replicas have it on disk.',
  commit: 'All of a transaction’s writes take effect at one timestamp.',
  gc: 'Garbage collection keeps each key’s newest value at the safe point, and everything after it.',
  unknown: 'Without an answer, a client can’t tell whether its write happened.',
  answer: null,
  refusal: null,
  'pd-leader':
    'A new leader of PD starts above every timestamp that the old one could have given out.',
  'store-down': 'PD waits before it gives up on a silent store, because most come back.',
  'store-empty': null,
  elections: 'A leader’s heartbeats keep the others from starting an election.',
  splits: 'Each part is a Region with its own log and leader. No data is copied.',
  merges:
    'Two Raft groups became one, which saves heartbeats and elections. The data stayed where it was.',
  'merge-rolled-back': 'A merge holds only for the target as it was when the source froze.',
  'replica-moves': 'A new replica catches up before it votes, so the Region keeps working.',
  'leader-moves': 'Moving a leader copies no data: another replica takes over.',
  load: null,
};

/** With a rule turned off, what a write or a commit normally promises may not hold. */
export function explanationOf(world: World, item: HistoryItem): string | null {
  const kind = item.type === 'single' ? item.topic : item.type;
  const isPromise = kind === 'write' || kind === 'commit' || kind === 'gc';
  return isPromise && world.broken.length > 0 ? null : EXPLANATIONS[kind];
}
