// Short text formats that only drawings use. Names, clocks, numbers and sentences are formatted in `projections`.

import { t } from '../../language/translate.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { nodeName } from '../../projections/state/format.ts';
import { spaceOfRequest } from '../../tikv/client/request.ts';
import type { Micros } from '../../tikv/ids.ts';

const NBSP = '\u00a0';

/** Formats a running duration with a fixed number of decimals, such as `19 ms`, `1.30 s` or `12.4 s`. */
export function stopwatch(micros: Micros): string {
  const millis = Math.round(Math.max(0, micros) / 1000);
  if (millis < 1000) return `${millis}${NBSP}ms`;
  const seconds = millis / 1000;
  const precise = seconds.toFixed(2);
  return `${Number(precise) < 10 ? precise : seconds.toFixed(1)}${NBSP}s`;
}

/** Returns a hint such as `, use read` if a key was not found but exists in the other key space (raw or transactional). */
export const elsewhereWord = ({ request, unseen }: Pick<Operation, 'request' | 'unseen'>): string =>
  unseen.length === 0
    ? ''
    : t(', use {verb}', { verb: spaceOfRequest(request) === 'raw' ? 'read' : 'get' });

/** Describes how a read was served, such as `S2, lease read`, or returns null if no store has served it. */
export function servedWord({ served }: Operation): string | null {
  if (served === null) return null;
  return t(
    '{store}, {path, select, local {lease read} replica {replica read} stale {stale read} other {read index}}',
    { store: nodeName(served.store), path: served.path },
  );
}

/** Matches phrases that must stay on one line, such as `a = 1`, `1 − d`, `term 9` or `1.5 s`. */
const UNBREAKABLE =
  / [=+−] |\b(?:[Tt]erm|[Ee]ntry|Region|[Oo]peration) (?=\d)|(?<=任期|日志|第) (?=\d)|(?<=\d) (?=m?s\b)/g;

/** Uses non-breaking spaces within short phrases such as `a = 1` and `term 9`, so that they do not wrap. */
export const unbroken = (text: string): string =>
  text.replace(UNBREAKABLE, (bound) => bound.replaceAll(' ', NBSP));
