// Compares the outcomes of the two runs in the “What if” view, and describes the differences, most important first.

import type { Bytes } from '../../base/bytes.ts';
import { equalPlain } from '../../base/plain.ts';
import { t } from '../../language/translate.ts';
import {
  hasManyRegions,
  leaderOf,
  openOperations,
} from '../../projections/topics/cluster/selectors.ts';
import {
  capital,
  counted,
  duration,
  listed,
  listedClauses,
  nodeName,
  nodeNames,
  shown,
  seconds,
} from '../../projections/state/format.ts';
import { violationClause } from '../../projections/topics/rules/violation-words.ts';
import { trafficLoad } from '../../projections/topics/traffic/loads.ts';
import { measureTraffic } from '../../projections/topics/traffic/measure.ts';
import { asSentence } from '../../projections/topics/wording/line.ts';
import { requestWords } from '../../projections/topics/clients/request-words.ts';
import type { Actor } from '../../projections/topics/wording/perspective.ts';
import type { Micros } from '../../tikv/ids.ts';
import { isPartial, keyPairs, type KeyPair } from './key-values.ts';
import type { RequestedOp, HistoryOutcome } from './outcome.ts';

export interface WhatIfVerdict {
  /** A summary that names the most important difference, possibly after saying that the data would be the same. */
  readonly sentence: string;
  /** The remaining differences, one sentence each. */
  readonly more: readonly string[];
}

/** An operation in the original run, and its counterpart in the changed run (null if it was rejected there). */
type OpPair = readonly [yours: RequestedOp, other: RequestedOp | null];

/** The text for one difference between the runs. It is used either after “But” or as a sentence of its own. */
interface Clause {
  readonly text: string;
  /** Whether the text starts with a name, such as a key or `c1`, that must not be capitalized at the start of a sentence. */
  readonly beginsWithName: boolean;
}

const nameClause = (text: string): Clause => ({ text, beginsWithName: true });
const plainClause = (text: string): Clause => ({ text, beginsWithName: false });

const LISTED_MAX = 3;
/** The smallest difference in waiting time to report. Latency is random, so any change shifts later waits a bit. */
const NOTICEABLE: Micros = 50_000;

interface ChangeInfo {
  /** Identifies the operations that the change removed, so that their absence is not reported as a difference. */
  readonly removed: readonly string[];
  readonly isRuleOff: boolean;
}

/** Describes how the changed run, `other`, differs from the original run, `yours`. */
export function whatIfVerdict(
  yours: HistoryOutcome,
  other: HistoryOutcome,
  { removed, isRuleOff }: ChangeInfo,
  actor: Actor,
): WhatIfVerdict {
  const others = new Map(other.operations.map((op) => [op.id, op]));
  const opPairs = yours.operations
    .map((op): OpPair => [op, others.get(op.id) ?? null])
    .filter(
      ([{ id }, counterpart]) =>
        counterpart !== null || !removed.some((each) => id.startsWith(`${each} `)),
    );
  // If either run violated an invariant, replicas may disagree on a raw key's value, so raw keys are not compared.
  const isSound = yours.broken.length + other.broken.length === 0;
  const keys = keyPairs(yours.world, other.world).filter(({ space }) => isSound || space === 'txn');
  const data = dataClauses(keys.filter((pair) => pair.yours.value !== pair.other.value));
  const invariants = invariantClauses(yours, other, actor);
  const rates = rateClauses(yours, other);
  const [first, ...more] = [
    ...invariants,
    ...rates,
    ...data,
    ...capped(opPairs.flatMap(answerClause), (count) =>
      t(
        '{count, plural, one {# more operation} other {# more operations}} would have ended differently',
        { count },
      ),
    ),
    ...lockClauses(keys),
    ...waitClauses(opPairs),
    ...loadClauses(yours, other),
    ...electionClauses(yours, other),
    ...leaderClauses(yours, other),
  ];
  const snapshots = snapshotNotes(yours, other);
  if (first === undefined) {
    const isUnsettled =
      openOperations(yours.world).length > 0 || keys.some((pair) => pair.yours.locked);
    const notes = [...snapshots, ...jitterNote(opPairs)];
    return { sentence: noDifferenceWords(isRuleOff, isUnsettled), more: notes };
  }
  const rest = [...more.map(sentence), ...snapshots];
  if (data.length > 0 || rates.length > 0 || !isSound)
    return { sentence: sentence(first), more: rest };
  const difference = first.text;
  const summary = isPartial(yours.world, other.world)
    ? t('The most recently written data would be the same. But {difference}.', { difference })
    : t('The data would be the same. But {difference}.', { difference });
  return { sentence: summary, more: rest };
}

/** Builds the verdict when nothing differs. It refers only to this run, because one run cannot prove a rule unnecessary. */
function noDifferenceWords(isRuleOff: boolean, isUnsettled: boolean): string {
  if (isRuleOff)
    return isUnsettled
      ? t(
          'So far this run has not needed the rule, but a request or a lock is still open. Run longer to see how it ends.',
        )
      : t('This run did not need the rule, but another run may.');
  return isUnsettled
    ? t(
        'So far it would have made no difference, but a request or a lock is still open. Run longer to see how it ends.',
      )
    : t('It would have made no difference to the clients.');
}

const sentence = ({ text, beginsWithName }: Clause): string =>
  asSentence(beginsWithName ? text : capital(text));

/** Keeps the first `LISTED_MAX` clauses, and replaces any others with one clause that says how many there are. */
function capped(clauses: readonly string[], rest: (count: number) => string): Clause[] {
  const named = [...new Set(clauses.slice(0, LISTED_MAX))];
  const left = clauses.length - named.length;
  return [...named, ...(left > 0 ? [rest(left)] : [])].map(nameClause);
}

function invariantClauses(
  { broken: yours }: HistoryOutcome,
  { broken: other }: HistoryOutcome,
  actor: Actor,
): Clause[] {
  const broken = invariantsWords(other.filter((name) => !yours.includes(name)));
  const passed = invariantsWords(yours.filter((name) => !other.includes(name)));
  const clauses: string[] = [];
  if (broken !== null) {
    const { checks, harm } = broken;
    clauses.push(
      harm === null
        ? t('{checks} would have failed', { checks })
        : t('{checks} would have failed: {harm}', { checks, harm }),
    );
  }
  if (passed !== null) {
    const { checks, harm } = passed;
    clauses.push(
      harm === null
        ? t('{checks} would have passed', { checks })
        : t('{checks} would have passed. In {run}, {harm}', { checks, run: RUNS[actor](), harm }),
    );
  }
  return clauses.map(plainClause);
}

const RUNS: Readonly<Record<Actor, () => string>> = {
  you: () => t('your run'),
  lesson: () => t('the lesson’s run'),
  storm: () => t('the storm’s run'),
  bank: () => t('your run'),
  referee: () => t('the referee’s run'),
  experiment: () => t('the experiment’s run'),
  students: () => t('their run'),
  sample: () => t('the solution'),
};

/**
 * Describes a list of invariants, or returns null if it is empty. `checks` names the first and counts the rest. `harm`
 * is the effect of violating the first, if Loom has a message for it.
 */
function invariantsWords([name, ...others]: readonly string[]): {
  checks: string;
  harm: string | null;
} | null {
  if (name === undefined) return null;
  const checks =
    others.length === 0
      ? t('the safety check {name}', { name })
      : t('the safety check {name} and {count, plural, one {# other} other {# others}}', {
          name,
          count: others.length,
        });
  return { checks, harm: violationClause(name) };
}

/** Compares throughput if either run has traffic, because any change then alters nearly all of the data. */
function rateClauses(yours: HistoryOutcome, other: HistoryOutcome): Clause[] {
  if (trafficLoad(yours.world) === null && trafficLoad(other.world) === null) return [];
  const doneIn = ({ world }: HistoryOutcome): number => Math.round(measureTraffic(world, 3).done);
  const actual = doneIn(yours);
  const would = doneIn(other);
  const text =
    Math.abs(would - actual) > actual / 20
      ? t('the cluster would now do {would} a second instead of {actual}', { would, actual })
      : t('the cluster would now do about {would} a second either way', { would });
  return [plainClause(text)];
}

function dataClauses(pairs: readonly KeyPair[]): Clause[] {
  if (pairs.length === 0) return [];
  const named = pairs.length > LISTED_MAX ? pairs.slice(0, LISTED_MAX - 1) : pairs;
  const each = named.map(({ name: key, yours: { value: was }, other: { value } }) => {
    if (value === null) return t('{key} would not exist', { key });
    return was === null
      ? t('{key} would be {value} instead of missing', { key, value: shown(value) })
      : t('{key} would be {value} instead of {was}', { key, value: shown(value), was: shown(was) });
  });
  const count = pairs.length - named.length;
  if (count > 0) each.push(t('{count, number} more keys would differ', { count }));
  return [nameClause(listedClauses(each))];
}

function lockClauses(pairs: readonly KeyPair[]): Clause[] {
  return [true, false].flatMap((locked) => {
    const names = pairs
      .filter(({ yours, other }) => other.locked === locked && yours.locked !== locked)
      .map(({ name }) => name);
    const count = names.length;
    if (count === 0) return [];
    const keys =
      count > LISTED_MAX
        ? t('{count, plural, one {# key} other {# keys}}', { count })
        : listed(names);
    return nameClause(
      locked
        ? t('{keys} would still be locked', { keys })
        : t('{keys} would not be locked', { keys }),
    );
  });
}

type Ending = 'ok' | 'failed' | 'undetermined' | 'abandoned' | 'open' | 'refused';

/** The wording for a differing outcome, keyed by the outcome in the changed run. `instead` describes the original. */
const WOULD_END: Readonly<Record<Ending, (request: string, instead: string) => string>> = {
  ok: (request, instead) =>
    t('{request} would have succeeded instead of {instead}', { request, instead }),
  failed: (request, instead) =>
    t('{request} would have failed instead of {instead}', { request, instead }),
  undetermined: (request, instead) =>
    t('{request} would have ended with an unknown outcome instead of {instead}', {
      request,
      instead,
    }),
  abandoned: (request) =>
    t('{request} would have had no answer before the client died', { request }),
  open: (request, instead) =>
    t('{request} would still be waiting instead of {instead}', { request, instead }),
  refused: (request) => t('{request} would not have been possible', { request }),
};

const ENDING_NOUNS: Readonly<Record<Ending, () => string>> = {
  ok: () => t('succeeding'),
  failed: () => t('failing'),
  undetermined: () => t('ending with an unknown outcome'),
  abandoned: () => t('having no answer when the client died'),
  open: () => t('still waiting'),
  refused: () => t('being refused'),
};

export function operationStatus(op: RequestedOp | null): Ending {
  if (op === null) return 'refused';
  if (op.outcome === null) return 'open';
  return op.outcome === 'abandoned' ? op.outcome : op.outcome.status;
}

/** The data that a successful operation read. Timestamps are left out, because any change to a run shifts them. */
type Finding =
  | { readonly value: Bytes | null }
  | { readonly pairs: readonly (readonly [Bytes, Bytes | null])[] };

/** Returns the data that an operation read, or null if it is not a read or did not succeed. */
function findingOf(op: RequestedOp | null): Finding | null {
  const outcome = op?.outcome;
  if (typeof outcome !== 'object' || outcome?.status !== 'ok') return null;
  const { result } = outcome;
  if (result.type === 'get') return { value: result.value };
  if (result.type === 'cas') return { value: result.previous };
  if (result.type === 'lock') return { pairs: result.values };
  return 'pairs' in result ? { pairs: result.pairs } : null;
}

function findingWords(finding: Finding): string {
  const valueWords = (bytes: Bytes | null): string =>
    bytes === null ? t('nothing') : shown(bytes);
  if ('value' in finding) return valueWords(finding.value);
  if (finding.pairs.length === 0) return t('nothing');
  return listed(finding.pairs.map(([key, value]) => `${shown(key)} = ${valueWords(value)}`));
}

const LONGEST_ANSWER = 60;

function answerClause([yours, other]: OpPair): string[] {
  const request = t('{client}’s request to {operation}', {
    client: yours.client,
    operation: requestWords(yours.request),
  });
  const was = operationStatus(yours);
  const would = operationStatus(other);
  // Say "answered", not "succeeded": the original request may have taken effect even though its client died.
  if (was === 'abandoned' && would === 'ok')
    return [t('{request} would have been answered', { request })];
  if (was !== would) return [WOULD_END[would](request, ENDING_NOUNS[was]())];
  const found = findingOf(yours);
  const wouldFind = findingOf(other);
  if (found === null || wouldFind === null || equalPlain(found, wouldFind)) return [];
  const before = findingWords(found);
  const after = findingWords(wouldFind);
  // Quote both results only if they are short and look different. Truncation can make different values look the same.
  const isShort = before !== after && before.length + after.length <= 2 * LONGEST_ANSWER;
  return [
    isShort
      ? t('{request} would have found {after} instead of {before}', { request, after, before })
      : t('{request} would have found other data', { request }),
  ];
}

/** Compares the latency of each operation that had the same outcome in both runs, largest difference first. */
function waitsOf(opPairs: readonly OpPair[]) {
  return opPairs
    .flatMap(([yours, other]) => {
      if (other === null || yours.endedAt === null || other.endedAt === null) return [];
      if (operationStatus(yours) !== operationStatus(other) || yours.outcome === 'abandoned')
        return [];
      const was = yours.endedAt - yours.startedAt;
      const would = other.endedAt - other.startedAt;
      return [{ op: yours, was, would, by: Math.abs(would - was) }];
    })
    .toSorted((a, b) => b.by - a.by);
}

function waitClauses(opPairs: readonly OpPair[]): Clause[] {
  const clauses = waitsOf(opPairs)
    .filter(({ by }) => by >= NOTICEABLE)
    .map(({ op: { client, request }, was, would }) => {
      const operation = requestWords(request);
      const wait = seconds(would);
      const actual = seconds(was);
      return would < was
        ? t('{client} would have waited only {wait} to {operation}, not {actual}', {
            client,
            wait,
            operation,
            actual,
          })
        : t('{client} would have waited {wait} to {operation}, not {actual}', {
            client,
            wait,
            operation,
            actual,
          });
    });
  return capped(clauses, (count) =>
    t('{count, plural, one {# more wait} other {# more waits}} would have changed', { count }),
  );
}

function jitterNote(opPairs: readonly OpPair[]): string[] {
  const by = waitsOf(opPairs)[0]?.by ?? 0;
  return by < 1000
    ? []
    : [t('No wait would have changed by more than {time}.', { time: duration(by) })];
}

function loadClauses({ load: yours }: HistoryOutcome, { load: other }: HistoryOutcome): Clause[] {
  const clauses: string[] = [];
  if (yours.other !== other.other)
    clauses.push(
      t(
        '{count, plural, one {# workload operation} other {# workload operations}} would have failed or ended with an unknown outcome, not {actual, number}',
        { count: other.other, actual: yours.other },
      ),
    );
  if (yours.ok !== other.ok)
    clauses.push(
      t(
        '{count, plural, one {# workload operation} other {# workload operations}} would have succeeded, not {actual, number}',
        { count: other.ok, actual: yours.ok },
      ),
    );
  return clauses.map(nameClause);
}

function electionClauses(
  { elections: was }: HistoryOutcome,
  { elections: count }: HistoryOutcome,
): Clause[] {
  if (was === count) return [];
  if (count === 0) return [plainClause(t('no new leader would have been elected'))];
  const text = t(
    'there would have been {number} {count, plural, one {leader} other {leaders}} elected instead of {actual}',
    { number: counted(count), count, actual: was === 0 ? t('none') : counted(was) },
  );
  return [plainClause(text)];
}

/** Names the stores that got a snapshot in only one run. No client sees that, so it never becomes the verdict. */
function snapshotNotes(
  { restored: yours }: HistoryOutcome,
  { restored: other }: HistoryOutcome,
): string[] {
  const spared = yours.filter((store) => !other.includes(store));
  const added = other.filter((store) => !yours.includes(store));
  return [
    spared.length > 0
      ? t('{stores} would not have received a snapshot.', { stores: nodeNames(spared) })
      : [],
    added.length > 0
      ? t('{stores} would have needed a snapshot.', { stores: nodeNames(added) })
      : [],
  ].flat();
}

/** Reports that the runs end with different leaders. Skips clusters with several Regions, which have no single leader. */
function leaderClauses(yours: HistoryOutcome, other: HistoryOutcome): Clause[] {
  if (hasManyRegions(yours.world) || hasManyRegions(other.world)) return [];
  const leaderName = ({ world }: HistoryOutcome): string | null => {
    const [region] = Object.keys(world.regions);
    const store = region === undefined ? undefined : leaderOf(world, Number(region))?.store;
    return store === undefined ? null : nodeName(store);
  };
  const actual = leaderName(yours);
  const leader = leaderName(other);
  if (actual === leader) return [];
  if (leader === null) return [plainClause(t('there would be no leader'))];
  const text =
    actual === null
      ? t('{leader} would be the leader', { leader })
      : t('{leader} would be the leader, not {actual}', { leader, actual });
  return [nameClause(text)];
}
