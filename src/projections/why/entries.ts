// Why an entry was committed, or why it has not been: the acknowledgments that came, and what kept the others.

import { t } from '../../language/translate.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { storeOfPeer } from '../cluster/region.ts';
import {
  during,
  isOf,
  last,
  newest,
  withId,
  type Asked,
  type RecordOf,
} from '../journal/search.ts';
import { nodeName } from '../state/format.ts';
import type { Replica } from '../state/raft.ts';
import { cause, type Cause } from './cause.ts';
import { election, lastElection, leaderLost, leadership, officeEnd } from './elections.ts';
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
    if (won !== null) return won.id.node === record.id.node;
    // The election is no longer on record, but only a follower appends because of a MsgAppend.
    const trigger = withId(asked, 'network/sent', record, record.cause)?.event.message;
    return trigger?.type !== 'raft' || trigger.message.msgType !== 'MsgAppend';
  });
}

/** A leader decided this commit. A follower only hears of one. */
const isDecision = ({ by }: RecordOf<'raft/committed'>['event']): boolean =>
  by === 'quorum' || by === 'force';

type Appended = RecordOf<'raft/appended'>;
type Committed = RecordOf<'raft/committed'>;

/** A leader's append of the entry, and the first commit after it that a leader decided and that covers its index. */
export function historyOf(
  asked: Asked,
  entry: Entry,
  at: Micros,
): { appended: Appended | null; committed: Committed | null } {
  const appended = lastAppend(asked, entry, at);
  if (appended === null) return { appended, committed: null };
  const [committed = null] = during(
    asked,
    'raft/committed',
    { from: appended.at, to: at },
    ({ event }) => event.region === entry.region && isDecision(event) && event.index >= entry.index,
  );
  return { appended, committed };
}

/** The term of the appended entries, if a majority committed them only in a later one. */
export function olderTerm(appended: Appended | null, { event }: Committed): number | null {
  const term = appended?.event.entries.at(-1)?.term ?? event.term;
  return term < event.term && event.by === 'quorum' ? term : null;
}

/** The commit that a leader is holding back, because the entry is from an earlier term. */
export function heldCommit(asked: Asked, replica: Replica): RecordOf<'raft/commit-held'> | null {
  const held = replica.role === 'leader' ? newest(asked, 'raft/commit-held', isOf(replica)) : null;
  return held !== null && held.at >= replica.since && held.event.index > replica.commit
    ? held
    : null;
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
  if (isReplaced) {
    const sentence = t(
      '{store} appended it as entry {index} but could not commit it, and {successor} replaced it.',
      { store: nodeName(appended.id.node), index, successor: nodeName(successor.id.node) },
    );
    return [cause(['replaced', index], appended, sentence, delays)];
  }
  if (committed === null) {
    const found = delays();
    return found.length > 0 || won !== null ? found : leadership(asked, region, at);
  }
  const store = nodeName(committed.id.node);
  const counted = olderTerm(appended, committed) === null ? index : committed.event.index;
  const sentence =
    committed.event.by === 'force'
      ? t(
          '{store} committed entry {index}, because an unsafe recovery let it do so without a majority.',
          { store, index },
        )
      : counted !== index
        ? t(
            '{store} committed entry {index}, because a majority had entry {own} from its own term on disk.',
            { store, index, own: counted },
          )
        : t('{store} committed entry {index}, because a majority had it on disk.', {
            store,
            index,
          });
  return [
    cause(['committed', index], committed, sentence, () => [
      ...acknowledgments(asked, counted, appended, committed),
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
    found.set(
      leader.store,
      cause(
        'acknowledged',
        own,
        t('{store} wrote it to its own disk.', { store: nodeName(leader.store) }),
      ),
    );
  for (const record of during(asked, 'raft/progress-changed', span, isOf(leader))) {
    const store = storeOfPeer(region, record.event.peer);
    if (
      store === null ||
      store === leader.store ||
      record.event.matched < index ||
      found.has(store)
    )
      continue;
    found.set(
      store,
      cause('acknowledged', record, t('{store} acknowledged it.', { store: nodeName(store) })),
    );
  }
  return [...found.values()].toSorted((a, b) => a.record.n - b.record.n);
}

/** Why the log has this entry. */
export function sourceOf(asked: Asked, entry: Entry, at: Micros): Cause[] {
  const appended = lastAppend(asked, entry, at);
  if (appended === null) return [];
  const leader = { store: appended.id.node, region: entry.region };
  const store = nodeName(leader.store);
  const { index } = entry;
  const instant = { from: appended.at, to: appended.at };
  const isThis = ({ event }: { event: Entry }): boolean => event.index === entry.index;
  const proposed = during(asked, 'raftstore/proposed', instant, isOf(leader)).find(isThis);
  if (proposed !== undefined)
    return [
      cause(
        'appended',
        proposed,
        t('{store} appended entry {index} for {client}.', {
          store,
          index,
          client: nodeName(proposed.event.client),
        }),
        () => requestOfCall(asked, proposed.event.client, proposed.event.request, proposed),
      ),
    ];
  const admin = during(asked, 'raftstore/admin-proposed', instant, isOf(leader)).find(isThis);
  if (admin !== undefined)
    return [
      cause(
        'appended',
        admin,
        t('{store} appended entry {index}, a {command} command.', {
          store,
          index,
          command: admin.event.command,
        }),
        () => (/compact/i.test(admin.event.command) ? [] : whyOrdered(asked, entry.region, admin)),
      ),
    ];
  const [won] = during(asked, 'raft/became-leader', instant, isOf(leader));
  if (won === undefined)
    return [
      cause(['appended', index], appended, t('{store} appended entry {index}.', { store, index })),
    ];
  const sentence = t(
    '{store} appended the empty entry {index}, because a new leader must commit an entry of its own term before it knows what is committed.',
    { store, index },
  );
  return [cause(['appended', index], appended, sentence, () => [election(asked, won)])];
}
