// Produces the short labels for the cells, cards and footers of the Logs figure.

import { t } from '../../../../language/translate.ts';
import { entryLabel, hiddenLabel, setupLabel } from '../../cluster/entry-label.ts';
import { roleLabel } from '../../../topics/raft/replica-words.ts';
import type { Hue } from '../kit/figure.ts';
import type { ClientWrite } from './client-writes.ts';
import type { EntryOutcome } from './entry-outcome.ts';
import type { LogsFacts, LogsRow } from './logs-facts.ts';
import type { FigureEntry } from './replica-logs.ts';

/** Returns an entry's label. It allows longer keys and values than usual, because this figure's cells are large. */
export function contentLabel({ content, isSetup, isHidden }: FigureEntry): string {
  if (isHidden) return hiddenLabel();
  return isSetup ? setupLabel() : entryLabel(content, 40);
}

/** Names an entry for use in a sentence. A put is named by what it writes, and any other entry by its index. */
export const entryName = (entry: FigureEntry): string =>
  entry.content.type === 'put' && !entry.isSetup
    ? contentLabel(entry)
    : t('entry {index}', { index: entry.index });

export function statusLabel({ status }: LogsRow): string {
  if (status === 'destroyed') return t('no disk');
  if (status === 'cut-off' || status === 'cut-off-leader') return t('cut off');
  if (status === 'slow-link') return t('slow link');
  return roleLabel(status === 'pre-candidate' ? 'candidate' : status);
}

const RESULTS: Readonly<Record<ClientWrite['heard'], () => string>> = {
  waiting: () => t('waiting'),
  confirmed: () => t('confirmed'),
  failed: () => t('failed'),
  unknown: () => t('no answer'),
};

/** A shorter label for narrow cells. */
export function shortResultLabel(write: ClientWrite): string {
  if (write.heard === 'confirmed') return t('done');
  return write.heard === 'unknown' ? t('unsure') : resultLabel(write);
}

export const resultLabel = ({ heard }: ClientWrite): string => RESULTS[heard]();

const NOTES: Readonly<Record<EntryOutcome['kind'], (needed: number) => string>> = {
  committed: () => t('committed'),
  lost: () => t('lost'),
  replaced: () => t('replaced'),
  'old-term': () => t('but from an old term'),
  uncounted: () => t('not committed'),
  minority: (needed) => t('needs {needed} to commit', { needed }),
  memory: () => t('only in memory'),
  gone: () => t('gone'),
};

export const outcomeLabel = ({ kind }: EntryOutcome, needed: number): string => NOTES[kind](needed);

const TERM_HUES: readonly Hue[] = ['term1', 'term2', 'term3'];

/** Returns a term's color. Colors are assigned from the oldest term up, so a new term does not recolor the others. */
export const termHue = ({ terms }: Pick<LogsFacts, 'terms'>, term: number): Hue =>
  TERM_HUES[terms.indexOf(term)] ?? 'cloth';
