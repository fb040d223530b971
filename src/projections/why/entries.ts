// Why an entry was committed, or why it has not been: the acknowledgments that came, and what kept the others.

import { t } from '../../language/translate.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { hasManyRegions } from '../cluster/questions.ts';
import { storeOfPeer } from '../cluster/region.ts';
import {
  during,
  having,
  instantAt,
  isOf,
  last,
  type Asked,
  type RecordOf,
} from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import { cause, outcome, type Cause } from './cause.ts';
import {
  election,
  lastElection,
  leaderLost,
  leadership,
  officeEnd,
  raftTrigger,
} from './elections.ts';
import { noMajority, regionAt } from './majority.ts';
import { whyRecovering } from './recovery.ts';
import { requestOfCall } from './requests.ts';
import { whyOrdered } from './scheduling.ts';

export interface Entry {
  readonly region: RegionId;
  readonly index: number;
  /** Without it, the entry that the index holds at the time is meant. */
  readonly term?: number;
}

/** An index names an entry only within its Region. */
export const entryName = ({ world }: Asked, { region, index }: Entry): string =>
  hasManyRegions(world)
    ? t('entry {index} of Region {region}', { index, region })
    : t('entry {index}', { index });

type Appended = RecordOf<'raft/appended'>;
type Committed = RecordOf<'raft/committed'>;

/** The leader's own append of the entry that this index held at that time. */
function lastAppend(asked: Asked, { region, index, term }: Entry, at: Micros): Appended | null {
  return last(asked, 'raft/appended', at, (record) => {
    const entry = record.event.entries.find((each) => each.index === index);
    if (record.event.region !== region || !entry || entry.term !== (term ?? entry.term))
      return false;
    const won = last(asked, 'raft/became-leader', record.at, having({ region, term: entry.term }));
    // If the election is no longer on record, it is enough that only a follower appends because of a MsgAppend.
    return won ? won.id.node === record.id.node : raftTrigger(asked, record) !== 'MsgAppend';
  });
}

/** A leader decided this commit. A follower only hears of one. */
const isDecision = ({ by }: Committed['event']): boolean => by === 'quorum' || by === 'force';

/** A leader's append of the entry, and the first commit after it that a leader decided and that covers its index. */
export function historyOf(asked: Asked, entry: Entry, at: Micros) {
  const appended = lastAppend(asked, entry, at);
  const covers = ({ event }: Committed): boolean =>
    event.region === entry.region && isDecision(event) && event.index >= entry.index;
  const commits =
    appended && during(asked, 'raft/committed', { from: appended.at, to: at }, covers);
  return { appended, committed: commits?.[0] ?? null };
}

/** The term of the appended entries, if a majority committed them only in a later one. */
export function olderTerm(appended: Appended | null, { event }: Committed): number | null {
  const term = appended?.event.entries.at(-1)?.term ?? event.term;
  return term < event.term && event.by === 'quorum' ? term : null;
}

/** How an entry was committed, or what has kept it from being committed up to `at`. */
export function commitOf(asked: Asked, entry: Entry, at: Micros): Cause[] {
  const { region, index } = entry;
  const { appended, committed } = historyOf(asked, entry, at);
  if (appended === null) return [];
  // A later leader may have put another entry at this index.
  const successor = lastAppend(asked, { region, index }, committed?.at ?? at);
  const isReplaced = successor !== null && successor !== appended;
  const span = { from: appended.at, to: (isReplaced ? successor.at : committed?.at) ?? at };
  const won = lastElection(asked, region, appended.at);
  const heir = lastElection(asked, region, span.to);
  const left = (won && officeEnd(asked, won, span.to)) ?? span.to;
  const delays = (): Cause[] => [
    ...noMajority(asked, { store: appended.id.node, region }, { ...span, to: left }, { index }),
    ...(won === null ? [] : leaderLost(asked, won, span)),
    ...(heir === null || heir === won || isReplaced
      ? []
      : noMajority(asked, { store: heir.id.node, region }, { ...span, from: heir.at })),
  ];
  const name = entryName(asked, entry);
  if (isReplaced) {
    const [store, rival] = [nodeName(appended.id.node), nodeName(successor.id.node)];
    const effect = t('{store} could not commit {entry} before {rival} replaced it', {
      store,
      entry: name,
      rival,
    });
    return [outcome(['replaced', index], appended, effect, delays)];
  }
  if (committed === null) {
    const found = delays();
    return found.length > 0 || won !== null ? found : leadership(asked, region, at);
  }
  const isOlder = olderTerm(appended, committed) !== null;
  const own = isOlder ? committed.event.index : index;
  const by = isOlder ? 'term' : committed.event.by;
  const sentence = t(
    '{store} committed {entry}, because {by, select, force {an unsafe recovery let it do so without a majority} term {a majority had entry {own} from its own term on disk} other {a majority had it on disk}}.',
    { store: nodeName(committed.id.node), entry: name, by, own },
  );
  const because = (): Cause[] => [
    ...acknowledgments(asked, own, appended, committed),
    ...delays(),
    ...(by === 'force' ? whyRecovering(asked, committed) : []),
  ];
  return [cause(['committed', index], committed, sentence, because)];
}

/** The first word from each store that it had the entry, oldest first. */
function acknowledgments(
  asked: Asked,
  index: number,
  appended: Appended,
  { id, at, event }: Committed,
): Cause[] {
  const leader = { store: id.node, region: event.region };
  const region = regionAt(asked, leader, at);
  const span = { from: appended.at, to: at };
  const own = during(asked, 'raft/persisted', span, isOf(leader))
    .filter((record) => record.event.index >= index)
    .map((record) => ({ record, store: leader.store }));
  const others = during(asked, 'raft/progress-changed', span, isOf(leader))
    .filter((record) => record.event.matched >= index)
    .map((record) => ({ record, store: storeOfPeer(region, record.event.peer) ?? leader.store }))
    .filter(({ store }) => store !== leader.store);
  return [...own, ...others]
    .filter(({ store }, i, all) => all.findIndex((each) => each.store === store) === i)
    .toSorted((a, b) => a.record.n - b.record.n)
    .map(({ record, store }) => {
      const sentence =
        store === leader.store
          ? t('{store} wrote it to its own disk.', { store: nodeName(store) })
          : t('{store} acknowledged it.', { store: nodeName(store) });
      return cause('fact', record, sentence);
    });
}

/** Why the log has this entry. */
export function sourceOf(asked: Asked, wanted: Entry, at: Micros): Cause[] {
  const appended = lastAppend(asked, wanted, at);
  if (appended === null) return [];
  const { region, index } = wanted;
  const isOurs = isOf({ store: appended.id.node, region });
  const [store, entry] = [nodeName(appended.id.node), entryName(asked, wanted)];
  const instant = instantAt(appended.at);
  const proposed = during(asked, 'raftstore/proposed', instant, isOurs).find(having({ index }));
  if (proposed !== undefined) {
    const { client, request } = proposed.event;
    const effect = t('{store} appended {entry} for {client}', {
      store,
      entry,
      client: nodeName(client),
    });
    return [
      outcome('appended', proposed, effect, () => requestOfCall(asked, client, request, proposed)),
    ];
  }
  const admin = during(asked, 'raftstore/admin-proposed', instant, isOurs).find(having({ index }));
  if (admin !== undefined) {
    const { command } = admin.event;
    const effect = t('{store} appended {entry}, a {command} command', { store, entry, command });
    const ordered = /compact/i.test(command) ? null : admin;
    return [outcome('appended', admin, effect, () => whyOrdered(asked, region, ordered))];
  }
  const [won] = during(asked, 'raft/became-leader', instant, isOurs);
  const topic = ['appended', index] as const;
  if (won === undefined)
    return [cause(topic, appended, t('{store} appended {entry}.', { store, entry }))];
  const sentence = t(
    '{store} appended the empty {entry}, because a new leader must commit an entry of its own term before it knows what is committed.',
    { store, entry },
  );
  const effect = t('{store} began its term with the empty {entry}', { store, entry });
  return [{ ...cause(topic, appended, sentence, () => [election(asked, won)]), gist: { effect } }];
}
