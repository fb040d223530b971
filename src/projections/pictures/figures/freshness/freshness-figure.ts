// The Freshness figure. It shows how long reads took, and each replica's safe-ts, the timestamp up to which it can serve
// reads on its own.

import { paragraph, rich, t } from '../../../../language/translate.ts';
import type { ClientOutcome } from '../../../../tikv/client/request.ts';
import { answerWords, endedLine } from '../../../topics/clients/outcome-words.ts';
import { duration, nodeName, shown, nodeNames } from '../../../state/format.ts';
import { asSentence, textOfParts } from '../../../topics/wording/line.ts';
import { verdict, type FigureDef, type FigureVerdict } from '../kit/figure.ts';
import {
  freshnessFacts,
  type ReadKind,
  type FreshnessFacts,
  type StaleRead,
} from './freshness-facts.ts';

export const readName = (kind: ReadKind): string =>
  t('{kind, select, leader {Leader read} follower {Follower read} other {Stale read}}', { kind });

const timeLine = ({ kind, took }: FreshnessFacts['times'][number]) =>
  rich(
    'The {kind, select, leader {leader} follower {follower} other {stale}} read took <strong>{time}</strong>.',
    { kind, time: duration(took) },
  );

const endedText = ({ client, request }: StaleRead, outcome: ClientOutcome): string =>
  asSentence(textOfParts(endedLine(client, { request, outcome, unseen: [] })));

function readVerdict(read: StaleRead, { times }: FreshnessFacts): FigureVerdict {
  const { client, status, hasAskedPd, lock } = read;
  const time = duration(read.took);
  if (status.kind === 'failed')
    return verdict([{ text: endedText(read, status.outcome), tone: 'plain' }]);
  const afterRefusal = (next: FigureVerdict['parts']): FigureVerdict => ({
    parts:
      read.refusedAt === null
        ? next
        : rich('{store} was not ready. {next}', { store: nodeName(read.asked ?? ''), next }),
    hues: ['lock'],
  });
  if (status.kind !== 'ok') {
    const node = status.kind === 'waiting' ? nodeName(status.store) : 'PD';
    return afterRefusal(
      status.kind === 'retrying'
        ? rich('After {time}, {client} <strong>still has no answer</strong>.', { time, client })
        : rich('After {time}, {client} is <strong>still waiting for {node}</strong>.', {
            time,
            client,
            node,
          }),
    );
  }
  const store = nodeNames(read.servedBy);
  const atLock = lock && (lock.isRolledBack ? 'rollback' : 'lock');
  const extra = atLock ?? (hasAskedPd ? 'pd' : 'none');
  if (!read.isAlone)
    return afterRefusal(
      rich(
        '{store} answered after <strong>{time}</strong>{extra, select, rollback {, including a lock’s rollback} lock {, including a check of a lock} pd {, including a trip to PD} other {}}.',
        { store, time, extra },
      ),
    );
  const before = rich('{store} answered alone in <strong>{time}</strong>.', { store, time });
  const leader = times.find(({ kind }) => kind === 'leader');
  const parts = leader ? rich('{before} {next}', { before, next: timeLine(leader) }) : before;
  return verdict(parts, 'commit');
}

const lagLine = (now: number, { store, safeUntil }: FreshnessFacts['replicas'][number]) =>
  safeUntil === null
    ? rich('{store} has <strong>no safe timestamp</strong>.', { store: nodeName(store) })
    : rich('{store}’s safe timestamp is <strong>{time} old</strong>.', {
        store: nodeName(store),
        time: duration(now - safeUntil),
      });

function verdictOn(facts: FreshnessFacts): FigureVerdict {
  const { isOn, now, read, replicas, showsTimes, times } = facts;
  const last = times.at(-1);
  if (showsTimes) return verdict(last ? timeLine(last) : rich('No read has been answered yet.'));
  if (!isOn) return verdict(rich('Stale reads are off, because resolved-ts.enable is false.'));
  if (read !== null) {
    const { parts, ...rest } = readVerdict(read, facts);
    if (!facts.tellsValue || read.status.kind !== 'ok') return { ...rest, parts };
    const before = endedText(read, read.status.outcome);
    return { ...rest, parts: rich('{before} {next}', { before, next: parts }) };
  }
  const slowest = replicas.toSorted((a, b) => (b.safeUntil ?? 0) - (a.safeUntil ?? 0)).at(-1);
  return verdict(slowest ? lagLine(now, slowest) : rich('There is no Region yet.'));
}

function textOf(facts: FreshnessFacts, isSecret: boolean): string[] {
  const { now, keys, read } = facts;
  const replicas = !facts.showsReplicas || (isSecret && !facts.marksSafe) ? [] : facts.replicas;
  if (facts.showsTimes) return facts.times.map((each) => textOfParts(timeLine(each)));
  const ofKeys = keys.map(({ name: key, versions, lockedFrom, isRolledBack }) =>
    paragraph([
      ...versions.slice(-3).map(({ from, value }) => {
        const time = duration(now - from);
        return value === null
          ? t('{key} was deleted {time} ago.', { key, time })
          : t('{key} became {value} as of {time} ago.', { key, value: shown(value), time });
      }),
      isRolledBack ? t('The read rolled back the lock on {key}.', { key }) : null,
      lockedFrom === null || isRolledBack
        ? null
        : t('{key} is locked by a transaction that began {time} ago.', {
            key,
            time: duration(now - lockedFrom),
          }),
    ]),
  );
  const lines = [...ofKeys.filter(Boolean), ...replicas.map((it) => textOfParts(lagLine(now, it)))];
  if (read === null || read.moment === null) return lines;
  const { client, moment, status } = read;
  lines.push(
    t('{client} asked for the data of {time} ago.', { client, time: duration(now - moment) }),
  );
  if (status.kind === 'ok' && !isSecret)
    lines.push(t('Its answer: {answer}.', { answer: answerWords(status.outcome) }));
  return lines;
}

export const FRESHNESS: FigureDef<FreshnessFacts> = {
  title: () => t('Which moments can each replica read alone?'),
  parts: {
    times: () => t('In place of the lanes, how long a client’s newest read of each kind took'),
    'no-read': () => t('Leaves out the newest stale read'),
    'no-replicas': () => t('Leaves out the replicas and their safe timestamps'),
  },
  marks: {
    safe: { hue: 'commit', about: () => t('The time up to each replica’s safe timestamp') },
    read: { hue: 'ink', about: () => t('The moment that the newest stale read asks for') },
    'leader-read': { hue: 'replication', about: () => t('The leader read, with `times`') },
    'follower-read': { hue: 'replication', about: () => t('The follower read, with `times`') },
    'stale-read': { hue: 'commit', about: () => t('The stale read, with `times`') },
  },
  handles: {
    read: () => t('The moment of the read, in seconds ago. List the oldest first'),
    zones: () => t('A switch for a link, as in `zones:west-east`. Its first value cuts the link'),
    lock: () => t('A switch for a lock, beside that of the link'),
  },
  handleUnits: { read: 's' },
  facts: freshnessFacts,
  verdict: verdictOn,
  text: textOf,
  hues: ({ keys }) => Object.fromEntries(keys.map(({ name }) => [`lock:${name}`, 'lock'])),
};
