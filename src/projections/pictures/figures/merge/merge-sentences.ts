// The text of the Merge figure: its short summary (the verdict), and its description for screen readers.

import { rich, t } from '../../../../language/translate.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { duration, listed, nodeName, nodeNames, shown } from '../../../state/format.ts';
import { asFault, asSuccess, asWarning, verdict, type FigureVerdict } from '../kit/figure.ts';
import type { RegionBox } from './merge-boxes.ts';
import type { MergeOp } from './merge-clients.ts';
import type { MergeFacts } from './merge-facts.ts';
import type { MergeSubject, SplitSubject } from './merge-subject.ts';

function mergeVerdict(subject: MergeSubject, hasBallots: boolean): FigureVerdict {
  const { source, target, rollbackRequests, voters, stores } = subject;
  const late = stores.filter(({ hasMerged }) => !hasMerged).map(({ store }) => store);
  const count = rollbackRequests.length;
  const total = voters.length;
  switch (subject.state) {
    case 'lining-up':
      return verdict(
        rich('PD is moving Region {source} to the stores of Region {target}.', { source, target }),
      );
    case 'ordered':
      return verdict(
        rich('Region {source} is to join Region {target}. Neither is frozen yet.', {
          source,
          target,
        }),
      );
    case 'given-up':
      return verdict(rich('PD gave up the merge before Region {source} froze.', { source }));
    case 'rolled-back':
      return verdict(rich('The merge is <strong>rolled back</strong>.'), 'ink');
    case 'frozen':
      if (hasBallots && subject.isRollingBack)
        return verdict(
          rich(
            '<strong>{count} of {total}</strong> {count, plural, one {has} other {have}} asked, so the rollback is on its way through the log.',
            { count, total },
          ),
          'election',
        );
      if (rollbackRequests.length === 0 || !hasBallots)
        return asWarning(rich('Region {source} is <strong>frozen</strong>.', { source }));
      return verdict(
        rich(
          'Still frozen: <strong>{count} of {total}</strong> replicas {count, plural, one {asks} other {ask}} to roll back.',
          { count, total },
        ),
        'election',
      );
    case 'merged':
      if (late.length === 0) return asSuccess(rich('<strong>The merge went through.</strong>'));
      return asWarning(
        rich(
          'The merge is committed, but <strong>{stores} {count, plural, one {has} other {have}} not applied it</strong>.',
          { stores: nodeNames(late), count: late.length },
        ),
      );
  }
}

const splitVerdict = ({ region, key }: SplitSubject): FigureVerdict =>
  key === null
    ? verdict(rich('Region {region} is about to split.', { region }))
    : verdict(rich('Region {region} has split at {key}.', { region, key }));

const rejectionsOf = ({ attempts }: MergeOp): number =>
  attempts.filter(({ answer }) => answer !== 'accepted').length;

function operationVerdict(operation: MergeOp): FigureVerdict {
  const { client, outcome, request } = operation;
  if (outcome === null)
    return operation.to === null
      ? asWarning(rich('{client} <strong>is waiting</strong>.', { client }))
      : asFault(rich('{client} <strong>lost power</strong>.', { client }));
  if (outcome.status === 'failed')
    return asFault(rich('{client}’s request <strong>failed</strong>.', { client }));
  if (outcome.status === 'undetermined')
    return asWarning(rich('{client} <strong>does not know the outcome</strong>.', { client }));
  const { result } = outcome;
  if (result.type === 'get' && result.value !== null && 'key' in request) {
    const key = shown(request.key);
    const value = shown(result.value);
    return asSuccess(
      rich('{client} read <strong>{key} = {value}</strong>.', { client, key, value }),
    );
  }
  if (operation.isRead)
    return asSuccess(rich('{client} <strong>got its answer</strong>.', { client }));
  return asSuccess(
    rich(
      '{count, plural, =0 {{client}’s write is <strong>saved</strong> without a rejection.} one {{client}’s write is <strong>saved</strong> after # rejection.} other {{client}’s write is <strong>saved</strong> after # rejections.}}',
      { client, count: rejectionsOf(operation) },
    ),
  );
}

/** The summary's second sentence: the last client operation, or a refused split, which the drawing does not show. */
function secondSentence(
  subject: MergeSubject | SplitSubject,
  operation: MergeOp | undefined,
): FigureVerdict | null {
  if (subject.kind === 'merge' && subject.state === 'merged' && subject.hasRefusedSplit)
    return asFault(rich('It was in the log first, so <strong>the split was refused</strong>.'));
  return operation === undefined ? null : operationVerdict(operation);
}

export function mergeFigureVerdict(facts: MergeFacts): FigureVerdict {
  const { subject, operations, breach, boxes, show } = facts;
  if (subject === null) {
    const count = boxes.length;
    if (count === 0) return verdict(rich('There is no Region yet.'));
    return verdict(
      rich('{count, plural, one {One Region serves} other {# Regions serve}} these keys.', {
        count,
      }),
    );
  }
  if (subject.kind === 'merge' && breach !== null)
    return asFault(
      rich(
        '{isGone, select, true {<strong>{store} answered for Region {region}</strong>, which no longer exists.} other {<strong>{store} answered for Region {region}</strong>, although it was frozen.}}',
        {
          store: nodeName(breach.store),
          region: breach.region,
          isGone: subject.state === 'merged' && breach.at > (subject.endedAt ?? Infinity),
        },
      ),
    );
  const first =
    subject.kind === 'merge'
      ? mergeVerdict(subject, show.includes('ballots'))
      : splitVerdict(subject);
  const second = secondSentence(subject, operations.at(-1));
  if (second === null) return first;
  const parts = rich('{before} {next}', { before: first.parts, next: second.parts });
  return verdict(parts, ...first.hues, ...second.hues);
}

function boxSentence({ rows, from: zero, subject }: MergeFacts, box: RegionBox): string {
  const boxRows = rows.slice(box.first, box.last + 1);
  const named = boxRows.flatMap(({ key }) => key ?? []);
  const count = boxRows.reduce((sum, row) => sum + row.count, 0);
  const { region, epoch } = box;
  const keys =
    count > 0 && count === named.length
      ? listed(named)
      : t('{count, plural, =0 {no keys} one {# key} other {# keys}}', { count });
  const state =
    box.origin === 'frozen'
      ? t('Region {region} is frozen with {keys}, at epoch {epoch}.', { region, keys, epoch })
      : t('Region {region} has {keys}, at epoch {epoch}.', { region, keys, epoch });
  if (subject === null) return state;
  const from = box.from === zero ? t('the start') : duration(box.from - zero);
  return box.to === null
    ? t('From {from} on: {state}', { from, state })
    : t('From {from} to {to}: {state}', { from, to: duration(box.to - zero), state });
}

const operationSentence = (operation: MergeOp): string =>
  t(
    '{client} asks to {operation}{count, plural, =0 {} one {, and is rejected once} other {, and is rejected # times}}.',
    {
      client: operation.client,
      operation: requestWords(operation.request),
      count: rejectionsOf(operation),
    },
  );

function mergeSentences(subject: MergeSubject, zero: number, showsLease: boolean): string[] {
  const { source, target, epoch, rollbackRequests, lease } = subject;
  const lines = [
    t('PD has ordered Region {source} to join Region {target} at epoch {epoch}.', {
      source,
      target,
      epoch,
    }),
    ...rollbackRequests.map(({ store, at }) =>
      t('At {time}, {store} finds that Region {target} has changed.', {
        time: duration(at - zero),
        store: nodeName(store),
        target,
      }),
    ),
  ];
  if (lease === null || !showsLease) return lines;
  const store = nodeName(lease.store);
  const time = duration(lease.until - zero);
  return [
    ...lines,
    t('{store} trusts its lease on Region {source} until {time}.', { store, source, time }),
  ];
}

/**
 * Whether to show the source Region's lease. A lease that is still valid after the Region froze explains why a read
 * returned old data, so showing it during a question would give away the answer.
 */
export const showsLease = ({ show, breach }: MergeFacts, isSecret: boolean): boolean =>
  !isSecret && (show.includes('lease') || breach !== null);

export function mergeText(facts: MergeFacts, isSecret: boolean): string[] {
  const { subject, boxes, operations, from } = facts;
  return [
    ...(subject?.kind === 'merge'
      ? mergeSentences(subject, from, showsLease(facts, isSecret))
      : []),
    ...boxes.map((box) => boxSentence(facts, box)),
    ...operations.map(operationSentence),
    ...facts.locks.map(({ key, to }) =>
      to === null ? t('{key} is locked.', { key }) : t('{key} was locked.', { key }),
    ),
  ];
}
