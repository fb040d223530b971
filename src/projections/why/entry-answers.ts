// Answers why an entry is committed, or why it is not.

import { paragraph, t } from '../../language/translate.ts';
import { leaderOf, membersIn, replicasOf } from '../cluster/questions.ts';
import { clock, nodeName, nodeNames, series } from '../state/format.ts';
import { entryAt } from '../state/log-window.ts';
import { majoritiesOf } from '../state/membership.ts';
import type { Replica } from '../state/raft.ts';
import { asSentence } from '../wording/line.ts';
import { neededWords } from '../raft/quorum-words.ts';
import { answer, decided, decisive, explained, type Root } from './cause.ts';
import { regionWaits } from './disk-waits.ts';
import { decisionOn, type Entry } from './entries.ts';
import { entry as entryCauses } from './events.ts';
import { silenceWords } from './why-down.ts';
import { whyEntryLost } from './recovery.ts';
import { isOf, newest, present, type Asked } from '../journal/search.ts';

export function whyEntry(asked: Asked, entry: Entry): Root {
  const { world } = asked;
  const { index, region } = entry;
  const isApplied = index <= (leaderOf(world, region)?.applied ?? Infinity);
  return explained(entryProgress(asked, entry), () => [
    ...whyEntryLost(asked, region, index),
    ...entryCauses(asked, entry, world.at),
    ...(isApplied ? [] : regionWaits(asked, region, present(asked))),
  ]);
}

/** How far an entry has come, without the causes. */
export function entryProgress(asked: Asked, entry: Entry): Root {
  const { index, region } = entry;
  const replicas = replicasOf(asked.world, region);
  const best = leaderOf(asked.world, region) ?? replicas.toSorted((a, b) => b.commit - a.commit)[0];
  if (best === undefined)
    return answer(null, t('No store has a replica of Region {region}.', { region }));
  const { firstIndex, lastIndex } = best.log;
  const store = nodeName(best.store);
  if (index > lastIndex) {
    const cut = newest(
      asked,
      'raft/truncated',
      ({ event }) => event.region === region && event.from <= index,
    );
    return cut === null
      ? answer(
          null,
          t('There is no entry {index}: {store}’s log ends at {lastIndex}.', {
            index,
            store,
            lastIndex,
          }),
        )
      : answer(
          cut,
          t(
            '{store} deleted entry {index}: it was not committed, and it conflicted with the leader’s log.',
            { store: nodeName(cut.id.node), index },
          ),
        );
  }
  if (index < firstIndex)
    return answer(
      null,
      t(
        'Entry {index} is committed and applied. {store} has compacted its log up to entry {compacted}.',
        { index, store, compacted: firstIndex - 1 },
      ),
    );
  const isCommitted = replicas.some(({ commit }) => commit >= index);
  return isCommitted ? committed(asked, entry) : uncommitted(asked, best, index);
}

function committed(asked: Asked, entry: Entry): Root {
  const { index } = entry;
  const decision = decisionOn(asked, entry, { from: 0, to: asked.world.at });
  if (decision === null)
    return answer(
      null,
      t('Entry {index} is committed. Its records are too old to be kept.', { index }),
    );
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
  const held = newest(
    asked,
    'raft/commit-held',
    (each) => isOf(best)(each) && each.event.index >= index,
  );
  if (held !== null && best.role === 'leader')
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
  const silences = stores
    .filter((replica) => replica.store !== best.store && !holders.includes(replica))
    .map(({ store }) => silenceWords(world, best.store, store));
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
    best.role === 'leader'
      ? null
      : t('Region {region} has no leader now, and only a leader can commit.', { region }),
    best.role === 'leader' && silences.length > 0 ? asSentence(series(silences)) : null,
  ]);
  return { ...answer(null, sentence), rule: 'raft/commit-quorum' };
}
