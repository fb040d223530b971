// Formats the result of running one transfer with two-phase, async and one-phase commit, for the console and the UI.

import { t } from '../../language/translate.ts';
import { duration, listed, shown } from '../../projections/state/format.ts';
import type { CommitPath } from '../../tikv/client/request.ts';
import type { ProtocolRun, Comparison } from './compare.ts';

export const PROTOCOL_NAMES: Readonly<Record<CommitPath, () => string>> = {
  '2pc': () => t('Two-phase commit'),
  async: () => t('Async commit'),
  '1pc': () => t('One-phase commit'),
};

/** Counts the sequential round trips until the client learns, or would have learned, that its transaction committed. */
export const roundTrips = ({ trace }: ProtocolRun): number =>
  trace.spans.filter(({ isDeciding, kind }) => isDeciding && kind !== 'wait').length;

/** The output of the `compare` command. */
export function comparisonText({ transfer, ways }: Comparison): string {
  const head = transfer.kill
    ? t('c1 died in all three, and no money is lost:')
    : t('{counts} round trips until the client hears yes:', {
        counts: listed(ways.map((run) => String(roundTrips(run)))),
      });
  return [head, ...ways.map(runLine)].join('\n');
}

function runLine(run: ProtocolRun): string {
  const { trace, reader } = run;
  const protocol = PROTOCOL_NAMES[run.path]();
  if (reader === null)
    return t('{protocol}: {trips, plural, one {# round trip} other {# round trips}}, {time}', {
      protocol,
      trips: roundTrips(run),
      time: duration(trace.to - trace.from),
    });
  const pairs = listed(reader.pairs.map(([key, value]) => `${shown(key)} = ${shown(value)}`));
  return t('{protocol}: c1 died after the commit point; c2 needed {time} to read {pairs}', {
    protocol,
    time: duration(reader.took),
    pairs,
  });
}
