// Why an entry was committed, or why it has not been: the acknowledgments that came, and what kept the others.

import type { Micros, RegionId } from '../../tikv/ids.ts';
import { storeOfPeer } from '../facts/region.ts';
import { nodeName } from '../state/format.ts';
import { fact, type Cause } from './cause.ts';
import { election, isOf, lastElection, leaderLost, leadership } from './elections.ts';
import { noMajority, regionAt } from './majority.ts';
import type { Asked, RecordOf } from './reason.ts';
import { whyRecovering } from './recovery.ts';
import { whyOrdered } from './scheduling.ts';
import { during, last } from './search.ts';

export interface Entry {
  readonly region: RegionId;
  readonly index: number;
  /** Without it, the entry that the index holds at the time is meant. */
  readonly term?: number;
}

/** The leader's own append of the entry that this index held at that time. */
function lastAppend(
  asked: Asked,
  { region, index, term }: Entry,
  at: Micros,
): RecordOf<'raft/appended'> | null {
  return last(asked, 'raft/appended', at, (record) => {
    const entry = record.event.entries.find((each) => each.index === index);
    if (record.event.region !== region || entry === undefined) return false;
    if (term !== undefined && entry.term !== term) return false;
    const won = last(
      asked,
      'raft/became-leader',
      record.at,
      ({ event }) => event.region === region && event.term === entry.term,
    );
    return won === null || won.id.node === record.id.node;
  });
}

/** A leader decided this commit. A follower only hears of one. */
export const isDecision = ({ by }: RecordOf<'raft/committed'>['event']): boolean =>
  by === 'quorum' || by === 'force';

/** How an entry was committed, or what has kept it from being committed up to `at`. */
export function commitOf(asked: Asked, entry: Entry, at: Micros): Cause[] {
  const { region, index } = entry;
  const appended = lastAppend(asked, entry, at);
  if (appended === null) return [];
  const [committed] = during(
    asked,
    'raft/committed',
    { from: appended.at, to: at },
    ({ event }) => event.region === region && isDecision(event) && event.index >= index,
  );
  // A later leader may have put another entry at this index.
  const successor = lastAppend(asked, { region, index }, committed?.at ?? at);
  const isReplaced = successor !== null && successor !== appended;
  const span = { from: appended.at, to: (isReplaced ? successor.at : committed?.at) ?? at };
  const won = lastElection(asked, region, appended.at);
  const delays = (): Cause[] => [
    ...noMajority(asked, { store: appended.id.node, region }, span),
    ...(won === null ? [] : leaderLost(asked, won, span)),
  ];
  if (isReplaced) {
    const sentence = `${nodeName(appended.id.node)} appended it as entry ${index} but could not commit it, and ${nodeName(successor.id.node)} replaced it`;
    return [fact(appended, sentence, delays)];
  }
  if (committed === undefined) {
    const found = delays();
    return found.length > 0 || won !== null ? found : leadership(asked, region, at);
  }
  const sentence = `${nodeName(committed.id.node)} committed entry ${index}, because ${committed.event.by === 'force' ? 'an unsafe recovery let it do so without a majority' : 'a majority had it on disk'}`;
  return [
    fact(committed, sentence, () => [
      ...acknowledgments(asked, index, appended, committed),
      ...delays(),
      ...(committed.event.by === 'force' ? whyRecovering(asked, committed) : []),
    ]),
  ];
}

function acknowledgments(
  asked: Asked,
  index: number,
  appended: RecordOf<'raft/appended'>,
  committed: RecordOf<'raft/committed'>,
): Cause[] {
  const leader = { store: committed.id.node, region: committed.event.region };
  const region = regionAt(asked, leader, committed.at);
  const span = { from: appended.at, to: committed.at };
  const found = new Map<string, Cause>();
  const [own] = during(asked, 'raft/persisted', span, isOf(leader)).filter(
    ({ event }) => event.index >= index,
  );
  if (own !== undefined)
    found.set(leader.store, fact(own, `${nodeName(leader.store)} wrote it to its own disk`));
  for (const record of during(asked, 'raft/progress-changed', span, isOf(leader))) {
    const store = storeOfPeer(region, record.event.peer);
    if (
      store === null ||
      store === leader.store ||
      record.event.matched < index ||
      found.has(store)
    )
      continue;
    found.set(store, fact(record, `${nodeName(store)} acknowledged it`));
  }
  return [...found.values()].toSorted((a, b) => a.record.n - b.record.n);
}

/** Why the log has this entry. `request` explains a client's call. */
export function sourceOf(
  asked: Asked,
  entry: Entry,
  at: Micros,
  request: (proposed: RecordOf<'raftstore/proposed'>) => Cause[],
): Cause[] {
  const appended = lastAppend(asked, entry, at);
  if (appended === null) return [];
  const leader = { store: appended.id.node, region: entry.region };
  const me = nodeName(leader.store);
  const instant = { from: appended.at, to: appended.at };
  const isThis = ({ event }: { event: Entry }): boolean => event.index === entry.index;
  const proposed = during(asked, 'raftstore/proposed', instant, isOf(leader)).find(isThis);
  if (proposed !== undefined)
    return [
      fact(
        proposed,
        `${me} appended entry ${entry.index} for ${nodeName(proposed.event.client)}`,
        () => request(proposed),
      ),
    ];
  const admin = during(asked, 'raftstore/admin-proposed', instant, isOf(leader)).find(isThis);
  if (admin !== undefined)
    return [
      fact(admin, `${me} appended entry ${entry.index}, a ${admin.event.command} command`, () =>
        /compact/i.test(admin.event.command) ? [] : whyOrdered(asked, entry.region, admin),
      ),
    ];
  const [won] = during(asked, 'raft/became-leader', instant, isOf(leader));
  if (won === undefined) return [fact(appended, `${me} appended entry ${entry.index}`)];
  const sentence = `${me} appended the empty entry ${entry.index}, because a new leader must commit an entry of its own term before it knows what is committed`;
  return [fact(appended, sentence, () => [election(asked, won)])];
}
