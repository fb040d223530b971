// Answers why an entry is committed, or why it is not.

import { paragraph, t } from '../../language/translate.ts';
import { microsOf } from '../../tikv/config.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import { leaderOf, membersIn, replicasOf } from '../cluster/questions.ts';
import { newest, present, type Asked, type RecordOf } from '../journal/search.ts';
import { neededWords } from '../raft/quorum-words.ts';
import { clock, duration, nodeName, nodeNames, series } from '../state/format.ts';
import { entryAt } from '../state/log-window.ts';
import { majoritiesOf } from '../state/membership.ts';
import type { Replica } from '../state/raft.ts';
import { asSentence } from '../wording/line.ts';
import { lastIndexAt } from './catching-up.ts';
import {
  answer,
  decided,
  decisive,
  explained,
  unexplained,
  type Cause,
  type Root,
} from './cause.ts';
import { regionWaits } from './disk-waits.ts';
import { commitOf, heldCommit, historyOf, olderTerm, sourceOf, type Entry } from './entries.ts';
import type { Explanation } from './explanation.ts';
import { shortfallWords } from './majority.ts';
import { whyEntryLost } from './recovery.ts';
import { mentions } from './rule-causes.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';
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
  if (lost.length > 0)
    return { question: t('Why was entry {index} lost?', { index }), answer: root, causes: lost };
  const replicas = replicasOf(world, region);
  if (index <= RAFT_INIT_LOG_INDEX || replicas.every(({ log }) => log.lastIndex < index))
    return {
      question: t('Why is there no entry {index}?', { index }),
      answer: root,
      isDecided: true,
    };
  if (!isCommitted(asked, entry))
    return {
      ...waitTopic(asked, entry, root, fate),
      since: appended?.at,
      claims: [{ type: 'committed', region, index, store: null, at: null }],
    };
  const inLog = t('Why is entry {index} in the log?', { index });
  if (committed === null) return { question: inLog, answer: root, causes: source };
  const { id, event, at } = committed;
  const store = nodeName(id.node);
  const older = olderTerm(appended, committed);
  const topic = {
    answer: root,
    roots: older === null ? [root] : [root, termRule(committed, index, older)],
    causes: source,
    ends: fate.filter(({ kind }) => kind === 'committed'),
    claims: [{ type: 'committed', region, index, store: id.node, at }] as const,
    until: at,
  };
  if (source[0]?.record.event.type !== 'raftstore/proposed') return { ...topic, question: inLog };
  return {
    ...topic,
    question: t('Why is entry {index} committed?', { index }),
    effect:
      older !== null
        ? t('{store} committed it only along with entry {own}, which is from its own term', {
            store,
            own: event.index,
          })
        : t('{store} committed it once a majority had it on disk', { store }),
    isDecided: event.by === 'force',
  };
}

function termRule(committed: RecordOf<'raft/committed'>, index: number, older: number): Root {
  const sentence = t(
    'Entry {index} is from term {older}, so its own copies did not count in term {term}.',
    {
      index,
      older,
      term: committed.event.term,
    },
  );
  return { ...answer(committed, sentence), rule: 'raft/commit-current-term' };
}

/** An entry that nothing is known to hold up is called ordinary only while it is young, and has a leader that runs. */
function waitTopic(asked: Asked, entry: Entry, root: Root, causes: readonly Cause[]): Topic {
  const { index, region } = entry;
  const { world } = asked;
  const { settings } = world;
  const question = t('Why is entry {index} not committed?', { index });
  const [first] = causes;
  if (first !== undefined || root.record !== null)
    return {
      question,
      answer: root,
      causes,
      effect: first && shortfallWords(first),
      orElse: t('entry {index} cannot be committed', { index }),
    };
  const { appended } = historyOf(asked, entry, world.at);
  const leader = leaderOf(world, region)?.store;
  const trip = settings['network.latency'] + settings['network.jitter'];
  const sync = settings['disk.fsync'] + settings['disk.fsync-jitter'];
  // A follower's write may have to wait for the one before it.
  if (
    appended === null ||
    leader !== appended.id.node ||
    world.at - appended.at > microsOf(2 * (trip + sync))
  )
    return { question, answer: explained(unexplained(asked, root.sentence), root.because), causes };
  const plain = t(
    'Nothing has gone wrong so far: {store} appended entry {index} only {time} ago, and is waiting for a majority',
    { store: nodeName(leader), index, time: duration(world.at - appended.at) },
  );
  return { question, answer: root, causes, plain };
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
  if (index <= RAFT_INIT_LOG_INDEX)
    return answer(
      null,
      t('A Region’s log begins with entry {first}.', { first: RAFT_INIT_LOG_INDEX + 1 }),
    );
  const holder = [best, ...replicas].find(({ log }) => log.lastIndex >= index);
  if (holder === undefined) return absent(asked, best, index);
  return isCommitted(asked, entry)
    ? commitState(asked, holder, entry)
    : uncommitted(asked, holder, index);
}

function absent(asked: Asked, { store, region, log }: Replica, index: number): Root {
  const cut = newest(
    asked,
    'raft/truncated',
    ({ id, at, event }) =>
      event.region === region &&
      event.from <= index &&
      lastIndexAt(asked, { store: id.node, region }, at - 1) >= index,
  );
  const sentence =
    cut === null
      ? t('There is no entry {index}: {store}’s log ends at {lastIndex}.', {
          index,
          store: nodeName(store),
          lastIndex: log.lastIndex,
        })
      : t(
          '{store} deleted entry {index}: it was not committed, and it conflicted with the leader’s log.',
          { store: nodeName(cut.id.node), index },
        );
  return answer(cut, sentence);
}

function commitState(asked: Asked, { store: holder, log }: Replica, entry: Entry): Root {
  const { index } = entry;
  const { committed: decision } = historyOf(asked, entry, asked.world.at);
  if (decision === null) {
    const known =
      index < log.firstIndex
        ? t(
            'Entry {index} is committed and applied. {store} has compacted its log up to entry {compacted}.',
            { index, store: nodeName(holder), compacted: log.firstIndex - 1 },
          )
        : t('Entry {index} is committed.', { index });
    return unexplained(asked, known);
  }
  const { term, by, verdicts, index: highest } = decision.event;
  const store = nodeName(decision.id.node);
  const time = clock(decision.at);
  const commit =
    by === 'force'
      ? t(
          '{store} committed entry {index} at {time} in term {term} by force, for an unsafe recovery',
          { store, index, time, term },
        )
      : t('{store} committed entry {index} at {time} in term {term}', { store, index, time, term });
  return decided(
    decision,
    highest === index
      ? commit
      : t('{commit}, along with everything up to entry {highest}', { commit, highest }),
    verdicts.find(({ rule }) => rule === 'raft/commit-quorum') ?? decisive(verdicts, true),
  );
}

function uncommitted(asked: Asked, best: Replica, index: number): Root {
  const { world } = asked;
  const { region } = best;
  const held = heldCommit(asked, best);
  if (held !== null && held.event.index >= index)
    return decided(
      held,
      t('Entry {index} is not committed, although a majority has it', { index }),
      held.event.verdict,
    );
  const term = entryAt(best.log, index)?.term ?? 0;
  const stores = replicasOf(world, region);
  const holders = stores.filter(
    (replica) => replica.persistedIndex >= index && entryAt(replica.log, index)?.term === term,
  );
  const needed = neededWords(majoritiesOf(membersIn(world, region)));
  const silences = best.progress
    .filter(({ matched }) => matched < index)
    .map(({ store }) => silenceWords(world, best, store));
  const leader = leaderOf(world, region);
  const sentence = paragraph([
    holders.length === 0
      ? t('Entry {index} of term {term} is not committed: it is on no disk, and needs {needed}.', {
          index,
          term,
          needed,
        })
      : t(
          'Entry {index} of term {term} is not committed: it is on the disk of {stores}, and needs {needed}.',
          { index, term, stores: nodeNames(holders.map(({ store }) => store)), needed },
        ),
    leader === null
      ? t('Region {region} has no leader now, and only a leader can commit.', { region })
      : leader === best
        ? silences.length > 0
          ? asSentence(series(silences))
          : null
        : t('{store}, the leader, does not have it.', { store: nodeName(leader.store) }),
  ]);
  return { ...answer(null, sentence), rule: 'raft/commit-quorum' };
}
