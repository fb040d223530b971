// The short forms that only drawings need. Names, clocks, numbers and sentences are written in `projections`.

import { t } from '../../language/translate.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { nodeName, shown } from '../../projections/state/format.ts';
import { whyWords } from '../../projections/clients/failure-words.ts';
import { isRaw, type ClientOutcome } from '../../tikv/client/request.ts';
import type { Micros } from '../../tikv/ids.ts';

const NBSP = '\u00a0';

/** A length of time that runs while one looks: always the same digits. `19 ms`, `1.30 s`, `12.4 s`. */
export function stopwatch(micros: Micros): string {
  const millis = Math.round(Math.max(0, micros) / 1000);
  if (millis < 1000) return `${millis}${NBSP}ms`;
  const seconds = millis / 1000;
  return `${seconds < 10 ? seconds.toFixed(2) : seconds.toFixed(1)}${NBSP}s`;
}

/** `, use read`, where the other key space holds what was read; else nothing. */
export const elsewhereWord = ({ request, unseen }: Pick<Operation, 'request' | 'unseen'>): string =>
  unseen.length === 0 ? '' : t(', use {verb}', { verb: isRaw(request) ? 'read' : 'get' });

const okWith = (found: readonly string[]): string => t('ok: {found}', { found: found.join(', ') });

/** What the client is told, as short as a card is: `ok`, `ok: 3`, `failed: …`, `undetermined: …`. */
export function outcomeWord(
  { request, unseen, setback }: Pick<Operation, 'request' | 'unseen' | 'setback'>,
  outcome: ClientOutcome,
): string {
  if (outcome.status !== 'ok') {
    const why = whyWords(outcome, setback);
    return outcome.status === 'failed'
      ? t('failed: {why}', { why })
      : t('undetermined: {why}', { why });
  }
  const { result } = outcome;
  const advice = elsewhereWord({ request, unseen });
  switch (result.type) {
    case 'get':
      return result.value === null
        ? t('ok: no such key{advice}', { advice })
        : okWith([shown(result.value)]);
    case 'scan':
      return result.pairs.length === 0
        ? t('ok: no keys{advice}', { advice })
        : okWith(result.pairs.map(([key, value]) => `${shown(key)}=${shown(value)}`));
    case 'keys':
      return result.keys.length === 0 ? t('ok: no keys') : okWith(result.keys.map(shown));
    case 'cas':
      if (result.succeeded) return t('ok: swapped');
      return result.previous === null
        ? t('not swapped: it was absent')
        : t('not swapped: it was {value}', { value: shown(result.previous) });
    default:
      return t('ok');
  }
}

/** How a read was answered: `S2, by lease`; null where no store has read for it. */
export const servedWord = ({ served }: Operation): string | null =>
  served === null
    ? null
    : t('{store}, {path, select, local {lease read} replica {replica read} other {read index}}', {
        store: nodeName(served.store),
        path: served.path,
      });

/** What must stay on one line: `a = 1`, `1 − d`, `term 9`, `1.5 s`. */
const BOUND =
  / [=+−] |\b(?:[Tt]erm|[Ee]ntry|Region|[Oo]peration) (?=\d)|(?<=任期|日志|第) (?=\d)|(?<=\d) (?=m?s\b)/g;

/** The same text, which cannot break inside a pair, or between a number and its word. This is typography only. */
export const unbroken = (text: string): string =>
  text.replace(BOUND, (bound) => bound.replaceAll(' ', NBSP));
