// The summary line of the Timestamps figure, and the figure's text-only version.

import { rich, t } from '../../../../language/translate.ts';
import { commas, duration, nodeName, nodeNames, seconds } from '../../../state/format.ts';
import { asFault, asSuccess, asWarning, verdict, type FigureVerdict } from '../kit/figure.ts';
import type { LaneOperation } from './lane-operations.ts';
import { findingOf, type TsFinding } from './finding.ts';
import { laneOpWords, instantWords, nameOf, pairWords, spanWords } from './lane-words.ts';
import { hasJumped } from './oracle.ts';
import { withoutSpoilers, type TimestampsFacts } from './timestamps-facts.ts';

const valueRead = ({ pair }: LaneOperation): string => (pair === null ? '' : pairWords(pair));

function readVerdict({ read, rival }: Extract<TsFinding, { kind: 'read' }>): FigureVerdict {
  const { client, store, isLocal } = read;
  const pair = valueRead(read);
  if (rival !== null)
    return asSuccess(
      rich(
        '{client} read {pair}. <strong>That is correct:</strong> {rival} was not confirmed when the read began.',
        { client, pair, rival: pairWords(rival) },
      ),
    );
  if (!isLocal || store === null)
    return asSuccess(rich('{client} read <strong>{pair}.</strong>', { client, pair }));
  return asSuccess(
    rich('{client} read {pair}, and <strong>{store} answered alone.</strong>', {
      client,
      pair,
      store: nodeName(store),
    }),
  );
}

function unansweredVerdict(client: string, node: string | null): FigureVerdict {
  if (node === null)
    return asWarning(rich('<strong>{client} has no answer yet.</strong>', { client }));
  const store = nodeName(node);
  return asWarning(
    rich('{store} has no lease, so <strong>{client} has no answer yet.</strong>', {
      store,
      client,
    }),
  );
}

function leasesVerdict({ holders, left }: Extract<TsFinding, { kind: 'leases' }>): FigureVerdict {
  const stores = nodeNames(holders);
  if (holders.length === 0)
    return asWarning(
      rich('<strong>No store has a lease,</strong> so none may answer a read alone.'),
    );
  if (holders.length > 1)
    return asFault(rich('{stores} <strong>have a lease at the same time.</strong>', { stores }));
  const time = duration(left);
  return asSuccess(
    rich('<strong>Only {stores} has a lease,</strong> for another {time}.', { stores, time }),
  );
}

function noLeaderVerdict(client: string | null): FigureVerdict {
  const parts =
    client === null
      ? rich('PD has no leader, so <strong>nobody gets a timestamp.</strong>')
      : rich('PD has no leader, so <strong>{client} waits for a timestamp.</strong>', { client });
  return asWarning(parts);
}

function risingVerdict(newest: number | null): FigureVerdict {
  if (newest === null) return verdict(rich('PD has given out no timestamp lately.'));
  const parts = rich('The newest timestamp is {newest}, <strong>above all before it.</strong>', {
    newest: commas(newest),
  });
  return asSuccess(parts);
}

export function timestampsVerdict(facts: TimestampsFacts): FigureVerdict {
  const finding = findingOf(facts);
  switch (finding.kind) {
    case 'read':
      return readVerdict(finding);
    case 'stale-read': {
      const { read, missed } = finding;
      const parts = rich(
        '{client} read {pair} after {newer} was confirmed: <strong>old data.</strong>',
        { client: read.client, pair: valueRead(read), newer: pairWords(missed) },
      );
      return asFault(parts);
    }
    case 'unanswered':
      return unansweredVerdict(finding.read.client, finding.store);
    case 'leases':
      return leasesVerdict(finding);
    case 'step-back':
    case 'gap': {
      const before = commas(finding.before);
      const after = commas(finding.after);
      const parts =
        finding.kind === 'gap'
          ? rich('After {before} comes {after}: <strong>a gap, but never a step back.</strong>', {
              before,
              after,
            })
          : rich('After {before} comes {after}: <strong>a step back in time.</strong>', {
              before,
              after,
            });
      return verdict(parts, finding.kind === 'gap' ? 'commit' : 'fault');
    }
    case 'no-leader':
      return noLeaderVerdict(finding.waiting);
    case 'took-over': {
      const parts = rich('{member} took over after <strong>{time} without a leader.</strong>', {
        member: nameOf(facts, finding.member),
        time: duration(finding.after),
      });
      return verdict(parts, 'ink');
    }
    case 'rising':
      return risingVerdict(finding.newest);
  }
}

/** The text lists at most this many events of each kind, because a longer list is hard to follow when read aloud. */
const MAX_LISTED = 8;

function oracleLines(facts: TimestampsFacts): { at: number; line: string }[] {
  const { oracle, showsBound, showsClock } = facts;
  if (oracle === null) return [];
  const stamps = oracle.stamps.slice(-MAX_LISTED).map(({ at, by, to, ms }) => ({
    at,
    line: t('At {time}, {member} gave the timestamp {ms} to {node}.', {
      time: seconds(at),
      member: nameOf(facts, by),
      ms: commas(ms),
      node: nodeName(to),
    }),
  }));
  const bounds = (showsBound ? oracle.bounds.slice(-MAX_LISTED) : []).map(({ at, by, ms }) => ({
    at,
    line: t('At {time}, {member} saved the bound {ms}.', {
      time: seconds(at),
      member: nameOf(facts, by),
      ms: commas(ms),
    }),
  }));
  const { takeover } = oracle;
  if (!showsClock || takeover === null) return [...stamps, ...bounds];
  const member = nameOf(facts, takeover.member);
  const clock = commas(takeover.clockMs);
  const start = commas(takeover.startMs);
  const line = hasJumped(takeover)
    ? t('{member}’s clock said {clock}, so it jumped above the saved bound, to {start}.', {
        member,
        clock,
        start,
      })
    : t('{member}’s clock said {clock}, and it began at {start}.', { member, clock, start });
  return [{ at: takeover.at, line }, ...stamps, ...bounds];
}

export function timestampsText(all: TimestampsFacts, isSecret: boolean): string[] {
  const facts = isSecret ? withoutSpoilers(all) : all;
  const spanLine = (
    node: string,
    { from, to }: Pick<LaneOperation, 'from' | 'to'>,
    [what = '']: string[],
  ) => ({
    at: from,
    line: t('{node}, from {from} to {to}: {what}.', {
      node: nameOf(facts, node),
      from: seconds(from),
      to: seconds(to),
      what,
    }),
  });
  const instants = facts.instants.slice(-MAX_LISTED).map((instant) => ({
    at: instant.at,
    line: t('{node}, at {time}: {what}.', {
      node: nameOf(facts, instant.node),
      time: seconds(instant.at),
      what: instantWords(instant)[0] ?? '',
    }),
  }));
  const lines = [
    ...facts.spans.slice(-MAX_LISTED).map((span) => spanLine(span.node, span, spanWords(span))),
    ...instants,
    ...facts.operations.slice(-MAX_LISTED).map((op) => spanLine(op.client, op, laneOpWords(op))),
    ...oracleLines(facts),
  ];
  if (lines.length === 0) return [t('Nothing has happened yet.')];
  return lines.toSorted((a, b) => a.at - b.at).map(({ line }) => line);
}
