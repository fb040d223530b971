// The text of the Logs figure: its one-sentence summary (the verdict), and its description for screen readers.

import { rich, t } from '../../../../language/translate.ts';
import {
  duration,
  entriesWord,
  listed,
  nodeName,
  nodeNames,
  series,
} from '../../../state/format.ts';
import { asFault, asSuccess, asWarning, verdict, type FigureVerdict } from '../kit/figure.ts';
import { dataVerdict } from '../kit/store-data.ts';
import type { EntryOutcome } from './entry-outcome.ts';
import type { LogsCell, LogsColumn } from './logs-columns.ts';
import { rivalsIn, type LogsFacts, type LogsRow } from './logs-facts.ts';
import { contentLabel, entryName, resultLabel, statusLabel } from './logs-labels.ts';
import type { VoteForecast } from './next-winners.ts';
import { dataText, readProgressText, readVerdict } from './read-words.ts';

/**
 * Returns a sentence that says whether a log entry is committed, pending or lost. No sentence begins with the entry's
 * name, because that name contains a key, which must not be capitalized.
 */
function outcomeVerdict({ voters, needed }: LogsFacts, outcome: EntryOutcome): FigureVerdict {
  const { entry, kind, disks } = outcome;
  const write = entryName(entry);
  const count = disks.length;
  switch (kind) {
    case 'committed':
      return asSuccess(
        rich(
          '{count} of {voters} {voters, plural, one {disk} other {disks}} {count, plural, one {has} other {have}} {write}, and it is <strong>committed</strong>.',
          { count, voters, write },
        ),
      );
    case 'lost':
      return asFault(
        rich('Although {write} was committed, <strong>it is lost</strong>.', { write }),
      );
    case 'replaced':
      return asFault(
        rich('Another entry {index} is committed, so <strong>{write} is gone</strong> for good.', {
          index: entry.index,
          write,
        }),
      );
    case 'old-term':
    case 'uncounted':
      return asWarning(
        rich('A majority has {write}, but <strong>no leader has committed it</strong>.', { write }),
      );
    case 'minority':
      return asWarning(
        rich(
          'Only {count, plural, one {# disk has} other {# disks have}} {write}. <strong>It takes {needed}</strong> to commit it.',
          { count, write, needed },
        ),
      );
    case 'memory':
      return asWarning(rich('So far {write} is <strong>only in memory</strong>.', { write }));
    case 'gone':
      return asFault(rich('No disk has {write}, so <strong>it is gone</strong>.', { write }));
  }
}

function winnersVerdict(facts: LogsFacts, { entry, kind }: EntryOutcome): FigureVerdict | null {
  const write = entryName(entry);
  const rivals = listed(rivalsIn(facts).map(nodeName), 'or');
  const { leader, forecasts } = facts;
  if (rivals === '') {
    if (kind !== 'committed' || !forecasts.some(({ wins }) => wins)) return null;
    return asSuccess(
      rich('Every store that could win has {write}, so <strong>it is safe</strong>.', { write }),
    );
  }
  const isKeptByLeader = forecasts.some(({ store, hasEntry }) => store === leader && hasEntry);
  if (kind === 'old-term' && leader !== null && isKeptByLeader)
    return asFault(
      rich('{rivals} could <strong>erase {write}</strong>, so {leader} has not committed it.', {
        rivals,
        write,
        leader: nodeName(leader),
      }),
    );
  return asFault(rich('{rivals} could win and <strong>erase {write}</strong>.', { rivals, write }));
}

/**
 * If every store is down, returns a sentence that predicts whether an uncommitted entry will survive the next election.
 * Returns null in any other situation, or if no possible leader has the entry.
 */
function outageVerdict(facts: LogsFacts, outcome: EntryOutcome): FigureVerdict | null {
  const { entry, kind, disks } = outcome;
  const isOpen = kind === 'minority' || kind === 'uncounted';
  const isAllDown = facts.rows.every(({ status }) => status === 'down');
  if (!isOpen || !isAllDown || !facts.forecasts.some(({ wins, hasEntry }) => wins && hasEntry))
    return null;
  const write = entryName(entry);
  if (rivalsIn(facts).length === 0)
    return asSuccess(
      rich('Every store that could lead next has {write}, so <strong>it will survive</strong>.', {
        write,
      }),
    );
  return asWarning(
    rich(
      'Only {stores} {count, plural, one {has} other {have}} {write}. Whether it survives <strong>depends on who leads next</strong>.',
      { stores: nodeNames(disks), count: disks.length, write },
    ),
  );
}

function snapshotVerdict({ store, last, snapshot }: LogsRow): FigureVerdict {
  const name = nodeName(store);
  if (snapshot === 'coming')
    return verdict(
      rich('<strong>A snapshot</strong> is on its way to {name}.', { name }),
      'replication',
    );
  if (last === 0)
    return asWarning(rich('{name} has no log, so it <strong>needs a snapshot</strong>.', { name }));
  return asWarning(
    rich('{name} needs entry {index}, and <strong>the leader no longer has it</strong>.', {
      name,
      index: last + 1,
    }),
  );
}

export function logsVerdict(facts: LogsFacts): FigureVerdict {
  const { subject, rows, showsWinners, commit } = facts;
  if (facts.read !== null && rows.length > 0) return readVerdict(facts.read);
  if (subject?.kind === 'lost') return outcomeVerdict(facts, subject);
  if (facts.data !== null && rows.length > 0) return dataVerdict(facts.data);
  const behind = rows.find(({ snapshot }) => snapshot !== null);
  if (behind !== undefined) return snapshotVerdict(behind);
  if (subject !== null && !facts.showsCommit) {
    const write = entryName(subject.entry);
    const count = subject.disks.length;
    return verdict(
      rich(
        'The entry with {write} is on <strong>{count, plural, one {# disk} other {# disks}}</strong>.',
        { write, count },
      ),
      'ink',
    );
  }
  if (subject !== null)
    return (
      (showsWinners ? winnersVerdict(facts, subject) : null) ??
      outageVerdict(facts, subject) ??
      outcomeVerdict(facts, subject)
    );
  if (facts.columns.length === 0) return verdict(rich('No log has an entry yet.'), 'ink');
  return asSuccess(
    rich('Everything up to entry {commit} is <strong>committed</strong>.', { commit }),
  );
}

function cellText(cell: LogsCell, { from, to }: LogsColumn): string {
  const entries = entriesWord(from, to);
  if (cell.kind === 'compacted') return t('{entries} compacted', { entries });
  if (cell.kind === 'several') return t('{count} of {entries}', { count: cell.count, entries });
  const { kind, entry } = cell;
  return t(
    '{entries} of term {term} ({kind, select, disk {{content}} memory {{content}, only in memory} gone {{content}, lost from memory} coming {{content}, on its way} held {{content}, held back} other {{content}, lost with the disk}})',
    { entries, term: entry.term, content: contentLabel(entry), kind },
  );
}

/** Describes each store's log for screen readers. Stores with identical logs share a sentence, to avoid repetition. */
function rowsText({ rows, columns }: LogsFacts): string[] {
  const groups = new Map<string, string[]>();
  for (const [i, row] of rows.entries()) {
    const texts = columns.flatMap((column) => {
      const cell = column.cells[i] ?? null;
      return cell === null ? [] : cellText(cell, column);
    });
    const cells = series(texts);
    // The card shows by its color that a cut-off store leads, so the text has to say it.
    const status = row.status === 'cut-off-leader' ? t('leader, cut off') : statusLabel(row);
    const name = t('{store} ({status})', { store: nodeName(row.store), status });
    groups.set(cells, [...(groups.get(cells) ?? []), name]);
  }
  return [...groups].map(([cells, names]) =>
    cells === ''
      ? t('{stores}: none of the entries shown.', { stores: listed(names) })
      : t('{stores}: {cells}.', { stores: listed(names), cells }),
  );
}

/** Says whom the stores labeled “cut off” cannot reach. Stores on the same side share a sentence. */
function cutOffText({ rows }: LogsFacts): string[] {
  const cutOff = rows.filter(
    ({ status, cutFrom }) =>
      (status === 'cut-off' || status === 'cut-off-leader') && cutFrom.length > 0,
  );
  return [...new Set(cutOff.map(({ cutFrom }) => nodeNames(cutFrom)))].map((others) => {
    const side = cutOff.filter(({ cutFrom }) => nodeNames(cutFrom) === others);
    return t('{stores} {count, plural, one {is} other {are}} cut off from {others}.', {
      stores: nodeNames(side.map(({ store }) => store)),
      count: side.length,
      others,
    });
  });
}

const forecastText = ({ store, votes, wins }: VoteForecast): string =>
  t(
    '{store} would get {count, plural, one {the vote} other {the votes}} of {voters}, so it {wins, select, true {could} other {could not}} win.',
    { store: nodeName(store), count: votes.length, voters: nodeNames(votes), wins },
  );

function linkText({ link }: LogsFacts): string[] {
  if (link === null) return [];
  const from = nodeName(link.from);
  const to = nodeName(link.to);
  if (link.isCut) return [t('The link from {from} to {to} is cut.', { from, to })];
  const time = duration(link.latency);
  return [t('A message from {from} to {to} takes {time}.', { from, to, time })];
}

export function logsText(facts: LogsFacts, isSecret: boolean): string[] {
  const { columns, commit, writes, forecasts, showsWinners } = facts;
  const showsCommit = columns.length > 0 && facts.showsCommit;
  return [
    ...rowsText(facts),
    ...(showsCommit ? [t('The commit index is {commit}.', { commit })] : []),
    ...cutOffText(facts),
    ...linkText(facts),
    ...(facts.data === null ? [] : dataText(facts.data)),
    ...(facts.read === null ? [] : readProgressText(facts.read)),
    ...(writes ?? []).toReversed().map((write) =>
      t('{client} sent {write}: {heard}.', {
        client: nodeName(write.client),
        write: entryName(write.entry),
        heard: resultLabel(write),
      }),
    ),
    ...(showsWinners && !isSecret ? forecasts.map(forecastText) : []),
  ];
}
