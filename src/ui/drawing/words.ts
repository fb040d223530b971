// The short forms that only drawings need. Names, clocks, numbers and sentences are written in `projections`.

import { t } from '../../language/translate.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { nodeName } from '../../projections/state/format.ts';
import { isRaw } from '../../tikv/client/request.ts';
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

/** How a read was answered: `S2, by lease`; null where no store has read for it. */
export const servedWord = ({ served }: Operation): string | null =>
  served === null
    ? null
    : t(
        '{store}, {path, select, local {lease read} replica {replica read} stale {stale read} other {read index}}',
        {
          store: nodeName(served.store),
          path: served.path,
        },
      );

/** What must stay on one line: `a = 1`, `1 − d`, `term 9`, `1.5 s`. */
const BOUND =
  / [=+−] |\b(?:[Tt]erm|[Ee]ntry|Region|[Oo]peration) (?=\d)|(?<=任期|日志|第) (?=\d)|(?<=\d) (?=m?s\b)/g;

/** The same text, which cannot break inside a pair, or between a number and its word. This is typography only. */
export const unbroken = (text: string): string =>
  text.replace(BOUND, (bound) => bound.replaceAll(' ', NBSP));
