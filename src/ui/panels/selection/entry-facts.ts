// Builds the side panel's details for a selected log entry: what it is, who has it, and whether they are a majority.

import { paragraph, t } from '../../../language/translate.ts';
import { entryDisplay, entryLabel } from '../../../projections/pictures/cluster/entry-label.ts';
import { commas } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { contentWords, entryStateWords } from '../../../projections/topics/raft/entry-words.ts';
import { detailedStatusOf } from '../../../projections/topics/raft/replica-status.ts';
import { roleLabel } from '../../../projections/topics/raft/replica-words.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { entryCopies, type Copy, type EntryCopies } from './entry-copies.ts';
import { field, toEntry, toNode, toRegion, type FactCell, type SelectionFacts } from './facts.ts';

export function entryFacts(world: World, region: RegionId, index: number): SelectionFacts | null {
  const found = entryCopies(world, region, index);
  if (found === null) return null;
  const { entry, isCommitted, copies, majorities } = found;
  const rows = copies.map((copy): FactCell[] => [
    toNode(copy.replica.store),
    roleLabel(detailedStatusOf(world, copy.replica)),
    copyWords(world, copy, index),
  ]);
  const fields = [field(t('Region'), toRegion(region))];
  if (entry !== null) fields.unshift(field(t('term'), commas(entry.term)));
  if (index - 1 > RAFT_INIT_LOG_INDEX)
    fields.push(field(t('previous entry'), toEntry(region, index - 1)));
  if (copies.some(({ replica }) => replica.log.lastIndex > index))
    fields.push(field(t('next entry'), toEntry(region, index + 1)));
  return {
    title: t('Entry {index, number}', { index }),
    state: entryWords(world, entry),
    answer: isCommitted
      ? t('Entry {entry, number} is committed.', { entry: index })
      : t('Entry {entry, number} is not committed.', { entry: index }),
    remark: paragraph([
      ...majorities.map(majorityWords),
      majorities.length > 1 ? t('In a joint configuration, a commit needs both majorities.') : null,
    ]),
    parts: [{ heads: [t('Store'), t('role'), t('state')], rows }, { fields }],
  };
}

function entryWords(world: World, entry: EntryCopies['entry']): string {
  if (entry === null) return t('Loom no longer keeps what this entry was.');
  const { content } = entry;
  return content.type === 'admin' ? entryLabel(content) : contentWords(world, content);
}

function copyWords(world: World, copy: Copy, index: number): string {
  const { replica, isDestroyed, logged, isDifferent } = copy;
  if (isDestroyed) return t('no disk');
  if (logged === null || !isDifferent) return entryStateWords(world, replica, index);
  return t('a different entry, from term {term}: {entry}', {
    term: logged.term,
    entry: entryDisplay(world, replica.region, logged, 24).label,
  });
}

function majorityWords({ side, voters, needed, saved }: EntryCopies['majorities'][number]): string {
  return saved >= needed
    ? t(
        'A majority has it on disk: {saved} of {voters} {side, select, old {old voters} new {new voters} other {voters}}.',
        { side, saved, voters: voters.length },
      )
    : t(
        'No majority has it on disk: {saved} of {voters} {side, select, old {old voters} new {new voters} other {voters}}.',
        { side, saved, voters: voters.length },
      );
}
