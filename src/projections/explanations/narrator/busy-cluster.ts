// Narrates a cluster under Requests. The headline follows the user's own action while it lasts. After that it reports
// elections, the first conflict, splits and PD's moves, but never a single request, so that time does not slow down.

import { paragraph, t } from '../../../language/translate.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { SECOND, type Micros, type NodeId } from '../../../tikv/ids.ts';
import { newestItem } from '../../state/activity.ts';
import { capital, counted, nodeName, shown } from '../../state/format.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { OperatorState } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import { isPaused, replicasOf } from '../../topics/cluster/selectors.ts';
import { needsSnapshot } from '../../topics/raft/entry-state.ts';
import type { Requests } from '../../topics/requests/requests.ts';
import { missingVoterSentence } from '../../topics/status/outage-words.ts';
import { fitHeadline, narrateItem } from './activity-narration.ts';
import { isSound, missingStores, outClaims, pdOutage, problemsOf } from './cluster-problems.ts';
import { narrateElections, narrateStatus } from './faults.ts';
import { operatorsOf } from './moves.ts';
import {
  narrating,
  withClaims,
  type Claim,
  type Narration,
  type Story,
  type Wording,
} from './narration.ts';
import { narrateRepairs } from './regions.ts';
import { freshSplit, narrateSplit } from './fresh-split.ts';

/** How long a result stays in the headline. That is time to read it even at real speed. */
const HEADLINE_TIME: Micros = 3 * SECOND;
/** PD's moves follow each other closely, so their headline bridges a gap this long. */
const MOVES_GAP: Micros = SECOND;

/** `story` is the narration of the user's last action, if it has one. */
export function narrateBusyCluster(
  world: World,
  at: Micros,
  requests: Requests,
  story: Story | null,
): Narration {
  if (story !== null && isCurrent(story, at)) return story.narration;
  const last = world.deeds.list.at(-1);
  const news =
    narrateElections(world, last) ??
    pdOutage(world) ??
    narrateNews(world, at) ??
    firstConflict(world, at, requests) ??
    narrateGrowth(world, at, requests) ??
    narrateRepairs(world, at, 0) ??
    narrateBalancing(world, at, requests) ??
    narrateStoresOut(world, requests) ??
    narrateRequests(world, requests);
  return { ...news, pace: 'rest' };
}

const loadClaims = ({ clients }: Requests): Claim[] =>
  clients.map((client) => ({ type: 'load', client }));

function isCurrent({ narration, until }: Story, at: Micros): boolean {
  const events = narration.claims.flatMap((claim) => (claim.type === 'event' ? claim.at : []));
  return narration.pace !== 'rest' || at < Math.max(until, ...events) + HEADLINE_TIME;
}

/** Reports a recent election, a refusal, or the result of a request that has no story. */
function narrateNews(world: World, at: Micros): Narration | null {
  const since = Math.max(at - HEADLINE_TIME, world.deeds.list.at(-1)?.at ?? 0);
  const item =
    newestItem(world.history, 'elections', (each) => each.at > since) ??
    newestItem(
      world.history,
      'single',
      ({ at: time, single }) => time >= since && !['command', 'setup'].includes(single.type),
    );
  return item ? narrateItem(world, item) : null;
}

/** Returns the transfers of these Requests that have lost a conflict, in the order in which they did. */
const losersOf = ({ transactions }: World, { since }: Requests): TrackedTxn[] =>
  transactions.list
    .filter((txn) => txn.conflict !== null && txn.begunAt >= since && isLoadOp(txn.lastOp))
    .toSorted((a, b) => a.conflict!.at - b.conflict!.at);

function firstConflict(world: World, at: Micros, requests: Requests): Narration | null {
  const [loser] = losersOf(world, requests);
  if (!loser?.conflict || at >= loser.conflict.at + HEADLINE_TIME) return null;
  const key = shown(loser.conflict.key);
  return narrating('load', 'rest', [{ type: 'conflict', startTs: loser.startTs }])(
    t('Two transactions conflict at {key}.', { key }),
    t(
      '{client} read {key}, but the other one wrote it first. {client} has to start over, so that no update is lost.',
      { client: loser.client, key },
    ),
  );
}

/**
 * Reports a fresh split. Under transfers, no key is new, so the headline has to say what filled the Region. Splits
 * are left to the story while something else is the subject: one account's conflicts, or a store that is out.
 */
function narrateGrowth(world: World, at: Micros, { load }: Requests): Narration | null {
  const split = freshSplit(world, at);
  if (split === undefined || load.kind === 'one-account' || missingStores(world).length > 0)
    return null;
  const narration = narrateSplit(world, at, split);
  if (!split.isFull || load.accounts === undefined) return narration;
  const then = t(
    'Every transfer adds new versions of its accounts, and each version is a row. Each part is now a Region with its own log and leader.',
  );
  return { ...narration, then };
}

const movesReplica = ({ plan }: OperatorState): boolean => plan.reason.type === 'size';

function narrateBalancing(world: World, at: Micros, requests: Requests): Narration | null {
  const running = operatorsOf(world).filter(movesReplica);
  const hasJustMoved = world.pd.ended.some(
    (move) =>
      move.status === 'SUCCESS' && at < (move.endedAt ?? 0) + MOVES_GAP && movesReplica(move),
  );
  if (running.length === 0 && !hasJustMoved) return null;
  return narrating('moving', 'rest', [
    ...running.map(({ plan, step }): Claim => ({ type: 'operator', id: plan.id, step })),
    ...loadClaims(requests),
  ])(
    t('PD moves replicas to even out the stores.'),
    t(
      'A new replica gets a snapshot and a vote, and then the old one goes. Requests go on meanwhile.',
    ),
  );
}

function narrateStoresOut(world: World, requests: Requests): Narration | null {
  const missing = missingStores(world);
  if (missing.length === 0) return null;
  const status = narrateStatus(world);
  const hasAnswers = world.traffic.recent.slice(-3).some(({ times }) => times.length > 0);
  if (!hasAnswers || problemsOf(world).vacant.length > 0) return status;
  const forecast = snapshotForecast(world, missing);
  const { what, then } = fitHeadline(
    paragraph([missingVoterSentence(world, missing), t('Requests go on.')]),
    t('Requests go on.'),
    paragraph([status.then, forecast?.sentence ?? null]),
  );
  const claims = [...loadClaims(requests), ...(forecast?.claims ?? [])];
  return withClaims({ ...status, what, then }, claims);
}

/** Says whether a store that is down could still catch up from the log. One that is only paused may have entries waiting. */
function snapshotForecast(
  world: World,
  missing: readonly NodeId[],
): { readonly sentence: string; readonly claims: readonly Claim[] } | null {
  const replicas = mapRegions(world).flatMap(({ id, stores }) =>
    replicasOf(world, id).filter(
      ({ store }) =>
        missing.includes(store) && stores.includes(store) && world.nodes[store]?.status === 'down',
    ),
  );
  const outrun = replicas.find((replica) => needsSnapshot(world, replica));
  if (outrun === undefined)
    return replicas.length === 0
      ? null
      : { sentence: t('A store that misses too many entries will need a snapshot.'), claims: [] };
  const { store, region } = outrun;
  return {
    sentence: t('{store} now needs a snapshot: a leader has dropped entries that it lacks.', {
      store: nodeName(store),
    }),
    claims: [{ type: 'needs-snapshot', store, region }],
  };
}

function narrateRequests(world: World, requests: Requests): Narration {
  const { clients } = requests;
  if (clients.every((client) => isPaused(world, client)))
    return narrating(
      'load',
      'rest',
      outClaims(world, clients),
    )(missingVoterSentence(world, clients), t('A paused client sends no requests.'));
  const { what, then } = requestsWords(world, requests);
  // The latest conflict is the example that Why explains.
  const examples = requests.choice === 'one-account' ? losersOf(world, requests).slice(-1) : [];
  const conflicts = examples.map(({ startTs }): Claim => ({ type: 'conflict', startTs }));
  return narrating('load', 'rest', [...loadClaims(requests), ...conflicts])(what, then);
}

function requestsWords(world: World, { choice, clients, load }: Requests): Wording {
  const count = clients.length;
  const number = capital(counted(count));
  switch (choice) {
    case 'keys':
      return {
        what: t(
          '{count, plural, one {A client writes} other {{number} clients write}} key after key.',
          { count, number },
        ),
        then:
          mapRegions(world).length === 1
            ? t('The Region fills up. When it is full, it splits by itself.')
            : t(
                'Each write goes to the leader of its key’s Region, which copies it to the followers.',
              ),
      };
    case 'transfers':
      return {
        what: t('{count, plural, one {A client moves} other {{number} clients move}} money.', {
          count,
          number,
        }),
        then: isSound(world)
          ? t(
              'A transfer locks two accounts, and then commits both or neither. So the total stays the same.',
            )
          : null,
      };
    case 'one-account':
      return {
        what: t('Every transfer needs {account}.', { account: load.accounts?.[0] ?? '' }),
        then:
          clients.length > 1 && isSound(world)
            ? t(
                'Of the transfers that overlap, only one can commit. The others start over, however many stores there are.',
              )
            : null,
      };
  }
}
