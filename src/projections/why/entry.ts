// Answers why an entry is committed, or why it is not.

import { paragraph, t } from '../../language/translate.ts';
import { microsOf } from '../../tikv/config.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import { leaderOf, membersIn, replicasOf } from '../cluster/questions.ts';
import { isOf, newest, present, type Asked } from '../journal/search.ts';
import { neededWords } from '../raft/quorum-words.ts';
import { capital, clock, duration, nodeName, nodeNames, series } from '../state/format.ts';
import { entryAt } from '../state/log-window.ts';
import { majoritiesOf } from '../state/membership.ts';
import type { Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { asSentence } from '../wording/line.ts';
import { lastIndexAt } from './catching-up.ts';
import { answer, decided, decisive, explained, unexplained, type Root } from './cause.ts';
import { regionWaits } from './disk-waits.ts';
import { commitOf, entryName, historyOf, olderTerm, sourceOf, type Entry } from './entries.ts';
import { explain, type Explanation, type Topic } from './explanation.ts';
import { shortfallWords } from './majority.ts';
import { whyEntryLost } from './recovery.ts';
import { mentions } from './rule-causes.ts';
import { silenceWords } from './why-down.ts';

export function whyEntry(asked: Asked, entry: Entry): Explanation {
  const { region, index } = entry;
  return explain(asked, {
    ...entryTopic(asked, entry),
    region,
    concerns: (violation) =>
      mentions(violation, ['region'], region) && mentions(violation, ['index', 'from'], index),
  });
}

function entryTopic(asked: Asked, entry: Entry): Topic {
  const { world } = asked;
  const { index, region } = entry;
  const lost = whyEntryLost(asked, region, index);
  const source = sourceOf(asked, entry, world.at);
  const isApplied = index <= (leaderOf(world, region)?.applied ?? Infinity);
  const fate = [
    ...commitOf(asked, entry, world.at),
    ...(isApplied ? [] : regionWaits(asked, region, present(asked))),
  ];
  const { appended, committed } = historyOf(asked, entry, world.at);
  const root = explained(entryProgress(asked, entry), () => [...lost, ...fate, ...source]);
  const name = entryName(asked, entry);
  if (lost.length > 0)
    return { question: t('Why was {entry} lost?', { entry: name }), answer: root, causes: lost };
  if (
    index <= RAFT_INIT_LOG_INDEX ||
    replicasOf(world, region).every(({ log }) => log.lastIndex < index)
  )
    return {
      question: t('Why is there no {entry}?', { entry: name }),
      answer: root,
      isDecided: true,
    };
  if (!isCommitted(asked, entry)) {
    const [first] = fate;
    const stuck =
      first?.kind === 'action' ? t('{entry} cannot be committed', { entry: name }) : undefined;
    return {
      question: t('Why is {entry} not committed?', { entry: name }),
      ...(first || root.record ? { answer: root } : unhindered(asked, entry, root)),
      causes: fate,
      effect: (first && shortfallWords(first)) ?? stuck,
      since: appended?.at,
      claims: [{ type: 'committed', region, index, store: null, at: null }],
    };
  }
  const inLog = {
    question: t('Why is {entry} in the log?', { entry: name }),
    answer: root,
    causes: source,
  };
  if (committed === null) return inLog;
  const { id, event, at } = committed;
  const older = olderTerm(appended, committed);
  const uncounted = t(
    'Entry {index} is from term {older}, so its own copies did not count in term {term}.',
    { index, older: older ?? 0, term: event.term },
  );
  const termRule = { ...answer(committed, uncounted), rule: 'raft/commit-current-term' };
  const claims = [{ type: 'committed', region, index, store: id.node, at }] as const;
  const topic = { ...inLog, roots: older === null ? [root] : [root, termRule], claims, until: at };
  if (source[0]?.record.event.type !== 'raftstore/proposed') return topic;
  const [store, own] = [nodeName(id.node), event.index];
  const effect =
    older === null
      ? t('{store} committed it once a majority had it on disk', { store })
      : t('{store} committed it only along with entry {own}, which is from its own term', {
          store,
          own,
        });
  const question = t('Why is {entry} committed?', { entry: name });
  return { ...topic, question, effect, isDecided: event.by === 'force' };
}

/** An entry that nothing is known to hold up is called ordinary only while it is young, and has a leader that runs. */
function unhindered(asked: Asked, entry: Entry, root: Root): Pick<Topic, 'answer' | 'plain'> {
  const { world } = asked;
  const { appended } = historyOf(asked, entry, world.at);
  const leader = leaderOf(world, entry.region)?.store;
  const trip = world.settings['network.latency'] + world.settings['network.jitter'];
  const sync = world.settings['disk.fsync'] + world.settings['disk.fsync-jitter'];
  const age = world.at - (appended?.at ?? 0);
  // A follower's write may have to wait for the one before it.
  if (appended === null || leader !== appended.id.node || age > microsOf(2 * (trip + sync)))
    return { answer: explained(unexplained(asked, root.sentence), root.because) };
  const plain = t(
    'Nothing has gone wrong so far: {store} appended {entry} only {time} ago, and is waiting for a majority',
    { store: nodeName(leader), entry: entryName(asked, entry), time: duration(age) },
  );
  return { answer: root, plain };
}

/** A store that restarts may have forgotten how far its log was committed, so the records count too. */
const isCommitted = (asked: Asked, entry: Entry): boolean =>
  replicasOf(asked.world, entry.region).some(({ commit }) => commit >= entry.index) ||
  historyOf(asked, entry, asked.world.at).committed !== null;

/** How far an entry has come, without the causes. */
export function entryProgress(asked: Asked, entry: Entry): Root {
  const { index, region } = entry;
  const replicas = replicasOf(asked.world, region).toSorted((a, b) => b.commit - a.commit);
  const leader = leaderOf(asked.world, region);
  const [best] = leader === null ? replicas : [leader];
  if (best === undefined)
    return answer(null, t('No store has a replica of Region {region}.', { region }));
  const first = RAFT_INIT_LOG_INDEX + 1;
  if (index < first) return answer(null, t('A Region’s log begins with entry {first}.', { first }));
  const holder = [best, ...replicas].find(({ log }) => log.lastIndex >= index);
  if (holder === undefined) return absent(asked, best, entry);
  return isCommitted(asked, entry) ? commitState(asked, entry) : uncommitted(asked, holder, entry);
}

function absent(asked: Asked, { store, log: { lastIndex } }: Replica, wanted: Entry): Root {
  const { region, index } = wanted;
  const entry = entryName(asked, wanted);
  const cut = newest(
    asked,
    'raft/truncated',
    ({ id, at, event }) =>
      event.region === region &&
      event.from <= index &&
      lastIndexAt(asked, { store: id.node, region }, at - 1) >= index,
  );
  const name = nodeName(cut?.id.node ?? store);
  const sentence =
    cut === null
      ? t('There is no {entry}: {store}’s log ends at {lastIndex}.', {
          entry,
          store: name,
          lastIndex,
        })
      : t(
          '{store} deleted {entry}: it was not committed, and it conflicted with the leader’s log.',
          { store: name, entry },
        );
  return answer(cut, sentence);
}

function commitState(asked: Asked, wanted: Entry): Root {
  const entry = entryName(asked, wanted);
  const { committed } = historyOf(asked, wanted, asked.world.at);
  if (committed === null)
    return unexplained(asked, t('{entry} is committed.', { entry: capital(entry) }));
  const { term, by, verdicts, index: highest } = committed.event;
  const [store, time] = [nodeName(committed.id.node), clock(committed.at)];
  const statement = t(
    '{store} committed {entry} at {time} in term {term}{by, select, force { by force, for an unsafe recovery} other {}}{isLast, select, true {} other {, along with everything up to entry {highest}}}',
    { store, entry, time, term, by, isLast: highest === wanted.index, highest },
  );
  const quorum = verdicts.find(({ rule }) => rule === 'raft/commit-quorum');
  return decided(committed, statement, quorum ?? decisive(verdicts, true));
}

function uncommitted(asked: Asked, best: Replica, wanted: Entry): Root {
  const { world } = asked;
  const { region, index } = wanted;
  const entry = capital(entryName(asked, wanted));
  // A leader holds a commit back if the entry is from an earlier term.
  const held = best.role === 'leader' ? newest(asked, 'raft/commit-held', isOf(best)) : null;
  if (held !== null && held.at >= best.since && held.event.index >= index)
    return decided(
      held,
      t('{entry} is not committed, although a majority has it', { entry }),
      held.event.verdict,
    );
  const term = entryAt(best.log, index)?.term ?? 0;
  const holders = replicasOf(world, region)
    .filter(
      ({ persistedIndex, log }) => persistedIndex >= index && entryAt(log, index)?.term === term,
    )
    .map(({ store }) => store);
  const needed = neededWords(majoritiesOf(membersIn(world, region)));
  const copies = t(
    '{entry}, from term {term}, is not committed: it is on {count, plural, =0 {no disk} other {the disk of {stores}}}, and needs {needed}.',
    { entry, term, count: holders.length, stores: nodeNames(holders), needed },
  );
  const sentence = paragraph([copies, missingWords(world, best, index)]);
  return { ...answer(null, sentence), rule: 'raft/commit-quorum' };
}

/** What the replica that has an entry still lacks to commit it. */
function missingWords(world: World, holder: Replica, index: number): string | null {
  const { region, progress } = holder;
  const leader = leaderOf(world, region);
  if (leader === null)
    return t('Region {region} has no leader now, and only a leader can commit.', { region });
  if (leader !== holder)
    return t('{store}, the leader, does not have it.', { store: nodeName(leader.store) });
  const silences = progress
    .filter(({ matched }) => matched < index)
    .map(({ store }) => silenceWords(world, holder, store));
  return silences.length > 0 ? asSentence(series(silences)) : null;
}
