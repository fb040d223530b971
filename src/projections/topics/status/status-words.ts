// Describes a Region's status, both as a short label for pictures and as a phrase with its term and duration.

import { createdAt } from '../cluster/selectors.ts';
import { t } from '../../../language/translate.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { duration, nodeName } from '../../state/format.ts';
import type { Replica } from '../../state/raft.ts';
import type { StableWorld } from '../../state/world.ts';
import { missingVoters } from './outage-words.ts';
import {
  lastLeadership,
  regionStatus,
  type Impairment,
  type RegionStatus,
  type StatusOfKind,
} from './region-status.ts';

/** The shortest duration that a status phrase mentions. */
const MIN_SHOWN_TIME: Micros = 10_000;

interface PhraseContext {
  readonly world: StableWorld;
  readonly region: RegionId;
  readonly at: Micros;
}

interface Wording<Status> {
  label(status: Status): string;
  /** A longer description of the status. If it is missing or returns null, the label is used. */
  phrase?(status: Status, context: PhraseContext): string | null;
}

const leaderIn = ({ leader }: { readonly leader: Replica }): { store: string; term: number } => ({
  store: nodeName(leader.store),
  term: leader.term,
});

const IMPAIRED: Readonly<Record<Impairment, Required<Wording<{ store: string; term: number }>>>> = {
  paused: {
    label: () => t('leader paused'),
    phrase: ({ store, term }) => t('{store}, leader of term {term}, is paused', { store, term }),
  },
  'cut-off': {
    label: () => t('leader cut off'),
    phrase: ({ store, term }) => t('{store}, leader of term {term}, is cut off', { store, term }),
  },
  'disk-stuck': {
    label: () => t('leader stuck'),
    phrase: ({ store, term }) =>
      t('{store}, leader of term {term}, has a stuck disk', { store, term }),
  },
  'disk-full': {
    label: () => t('disk full'),
    phrase: ({ store, term }) =>
      t('{store}, leader of term {term}, has a full disk', { store, term }),
  },
  'disk-almost-full': {
    label: () => t('disk almost full'),
    phrase: ({ store, term }) =>
      t('{store}, leader of term {term}, has an almost full disk', { store, term }),
  },
};

const WORDINGS: { readonly [Kind in RegionStatus['kind']]: Wording<StatusOfKind<Kind>> } = {
  starting: { label: () => t('starting') },
  absent: { label: () => t('no such Region') },
  forced: {
    label: () => t('forced leader'),
    phrase: ({ leader: { store, term } }) =>
      t('{store} leads term {term} by force', { store: nodeName(store), term }),
  },
  'no-majority': {
    label: () => t('no majority'),
    phrase: (status, context) =>
      status.leader === null
        ? leaderlessPhrase(context, t('no majority'))
        : fullDisks(status, context),
  },
  electing: {
    label: ({ leader }) => (leader === null ? t('no leader') : t('electing')),
    phrase: ({ leader }, context) =>
      leader === null ? leaderlessPhrase(context, t('electing')) : null,
  },
  leaderless: {
    label: () => t('no leader'),
    phrase: (_, context) => leaderlessPhrase(context, t('waiting')),
  },
  impaired: {
    label: (status) => IMPAIRED[status.impairment].label(leaderIn(status)),
    phrase: (status, context) => IMPAIRED[status.impairment].phrase(leaderIn(status), context),
  },
  rivals: {
    label: ({ rivals }) =>
      t('{count, plural, =2 {two leaders} other {# leaders}}', { count: rivals.length + 1 }),
    phrase: leadershipPhrase,
  },
  led: {
    label: ({ leader }) => t('{store} leads', { store: nodeName(leader.store) }),
    phrase: leadershipPhrase,
  },
};

const wordingOf = ({ kind }: RegionStatus): Wording<RegionStatus> => WORDINGS[kind];

/** Returns a label such as `S1 leads`, `no leader` or `leader cut off`. */
export const statusLabel = (status: RegionStatus): string => wordingOf(status).label(status);

/** Returns a phrase such as `S1 has led term 6 for 3.2 s`. `at` must not be earlier than the latest journal record. */
export function statusPhrase(world: StableWorld, region: RegionId, at: Micros): string {
  const status = regionStatus(world, region);
  return wordingOf(status).phrase?.(status, { world, region, at }) ?? statusLabel(status);
}

function leadershipPhrase(status: StatusOfKind<'led' | 'rivals'>, { at }: PhraseContext): string {
  const { store, term } = leaderIn(status);
  const time = at - status.leader.since;
  return time < MIN_SHOWN_TIME
    ? t('{store} leads term {term}', { store, term })
    : t('{store} has led term {term} for {time}', { store, term, time: duration(time) });
}

function leaderlessPhrase({ world, region, at }: PhraseContext, state: string): string {
  const time = at - (lastLeadership(world, region)?.endedAt ?? createdAt(world, region));
  return time < MIN_SHOWN_TIME
    ? t('no leader, {state}', { state })
    : t('no leader for {time}, {state}', { time: duration(time), state });
}

/**
 * Returns `2 of 3 disks are full` if that is the only problem. Those stores still vote, so “no majority” would be
 * misleading.
 */
function fullDisks(
  { availability }: StatusOfKind<'no-majority'>,
  { world }: PhraseContext,
): string | null {
  const missing = missingVoters(world, [availability]).map((store) => world.nodes[store]);
  if (missing.some((node) => node?.status !== 'up' || node.diskFault.type !== 'full')) return null;
  return t('{count} of {voters} disks {count, plural, one {is} other {are}} full', {
    count: missing.length,
    voters: availability.voters.length,
  });
}
