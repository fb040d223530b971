// The facts behind the cards of one Region: each store, client and PD, and the state of each link. Messages are drawn apart,
// once a frame.

import { assertNever } from '../../../base/assert.ts';
import { printWhat } from '../../../lab/commands/clients.ts';
import { t } from '../../../language/translate.ts';
import type { ClientState, Operation } from '../../../projections/state/clients.ts';
import type { NodeState } from '../../../projections/state/cluster.ts';
import type { Replica, Role } from '../../../projections/state/raft.ts';
import { fateOf } from '../../../projections/programs/wire.ts';
import type { Exchange } from '../../../projections/state/program.ts';
import { answerWords } from '../../../projections/programs/wire-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { storeOfPeer } from '../../../projections/cluster/region.ts';
import { isPdGroup } from '../../../projections/cluster/pd-group.ts';
import { votersWho, votesOf } from '../../../projections/raft/vote.ts';
import { majoritiesOf, votersIn } from '../../../projections/state/membership.ts';
import {
  isAlive,
  leaderOf,
  leaseOf,
  membersIn,
  replicasOf,
} from '../../../projections/cluster/questions.ts';
import { backOffShort } from '../../../projections/clients/failure-words.ts';
import { cutWords } from '../../../projections/cluster/reach-words.ts';
import { commas, nodeName, series, shown } from '../../../projections/state/format.ts';
import { lagOf, roleOf } from '../../../projections/raft/replica-status.ts';
import { operationStatus } from '../../../projections/clients/operation-status.ts';
import { storeStatus, type StoreStatus } from '../../../projections/cluster/store-status.ts';
import { shortStandingWord, standingWord } from '../../../projections/raft/replica-words.ts';
import { installWords } from '../../drawing/progress-words.ts';
import { outcomeWord, servedWord } from '../../drawing/words.ts';
import { memberModels } from '../pd/member-model.ts';
import { candidateOf, isCut, lastLeaderOf, nodesOf } from '../../state/cluster/readings.ts';
import type { DialModel } from './dial-words.ts';

/** What a card looks like. `starting`: it runs and has no replica. */
export type CardLook = Role | 'starting' | 'down' | 'destroyed';

export type StoreCardModel = ReturnType<typeof storeCard>;

export const isOut = (look: CardLook): boolean => look === 'down' || look === 'destroyed';

/** While the configuration is joint: who votes on one side, and how many of them decide. */
export interface VoterSet {
  readonly side: 'old' | 'new';
  readonly nodes: readonly NodeId[];
  /** For example, “old voters: 2 of 3”. */
  readonly words: string;
}

export interface ClientCardModel {
  readonly node: NodeId;
  readonly status: NodeState['status'];
  /** The newest operation, in words. */
  readonly asks: string | null;
  readonly tone: 'quiet' | 'waits' | 'ok' | 'unsure' | 'failed';
  readonly answer: string | null;
  /** The answer in a word, or the value that was read. */
  readonly state: string | null;
  readonly isRead: boolean;
  /** Which of its links are cut, in words; null: none is. */
  readonly cut: string | null;
  readonly ariaLabel: string;
}

export interface PdCardModel {
  readonly node: NodeId;
  readonly status: NodeState['status'];
  readonly line: string;
  readonly cut: string | null;
  readonly ariaLabel: string;
}

export type RingModel = ReturnType<typeof ringModel>;

export interface LinkModel {
  readonly a: NodeId;
  readonly b: NodeId;
  /** Two stores that have nothing to say to each other get only a faint line. */
  readonly talking: boolean;
  /** One of its ends is down. */
  readonly isDown?: boolean;
  /** It joins a client to a store, and is drawn as one line. */
  readonly isRequest?: boolean;
  /** The client asks nothing on it, and nothing is wrong with it. */
  readonly isIdle?: boolean;
  readonly cutThere: boolean;
  readonly cutBack: boolean;
}

/** A follower that is further behind than this says so instead of its role. */
const LAG_WORTH_A_WORD = 4;

export function ringModel(world: World, region: RegionId) {
  const stores = nodesOf(world, 'store');
  const pd = nodesOf(world, 'pd')[0];
  return {
    region,
    stores: stores.map((node) => storeCard(world, node, region)),
    clients: nodesOf(world, 'client').map((node) => clientCard(world, node)),
    pd: pd === undefined || isPdGroup(world) ? null : pdCard(world, pd, region),
    members: memberModels(world),
    memberLinks: memberLinks(world),
    links: linksOf(world, stores, region),
    isCreated: world.regions[region] !== undefined,
    /** The old and the new voters. It is empty unless the configuration is joint. */
    sets: voterSets(world, region),
  };
}

/** The card, and the same in words, for screen readers. */
function storeCard(world: World, node: NodeState, region: RegionId) {
  const card = cardOf(world, node, region);
  return { ...card, ariaLabel: cardSays(card) };
}

function cardOf(world: World, node: NodeState, region: RegionId) {
  const replica = world.replicas[node.id]?.[region] ?? null;
  const write = node.writes[0];
  const alive = isAlive(world, node.id);
  const status = storeStatus(world, node.id);
  const paused = status.kind === 'paused';
  const look = lookOf(status, replica);
  const word = cardWord(world, look, replica, region);
  return {
    node: node.id,
    name: nodeName(node.id),
    look,
    paused,
    /** The role in a word, in full and for narrow cards. */
    word: paused ? t('{role}, paused', { role: word }) : word,
    // A paused leader still thinks that it leads, and its card's bars show the pause.
    shortWord:
      (paused && look !== 'leader') || look === 'pre-candidate'
        ? shortStandingWord(paused ? 'paused' : 'pre-candidate')
        : word,
    hasReplica: replica !== null,
    numbers: replica === null || look === 'destroyed' ? null : numbersOf(replica, alive),
    votedFor:
      alive && replica?.role === 'follower' && replica.leader === null ? replica.votedFor : null,
    votes: alive && replica !== null ? votesOf(world, replica) : null,
    /** The election timer: when it was set and when it runs out. */
    timer:
      alive && replica?.timer && replica.role !== 'leader' && !replica.sleep.asleep
        ? {
            from: replica.timer.setAt - replica.timer.elapsed * replica.timer.tickMicros,
            to: replica.timer.endsAt,
          }
        : null,
    /** Of a leader: until when it may answer reads alone. */
    lease: alive && replica !== null ? leaseDial(world, replica) : null,
    isLearner: replica !== null && replica.members.learners.includes(replica.peer),
    /** The snapshot that it takes in, and how far that is. */
    installing: alive && replica !== null ? installWords(replica) : null,
    /** The oldest synced write under way. */
    writing: write && alive ? { from: write.startedAt, to: write.durableAt } : null,
  };
}

/** A store that is down has only what its disk holds. */
const numbersOf = ({ term, log, commit, disk }: Replica, isRunning: boolean) =>
  isRunning
    ? { term, lastIndex: log.lastIndex, commit }
    : { term: disk.term, lastIndex: disk.lastIndex, commit };

const lookOf = ({ kind }: StoreStatus, replica: Replica | null): CardLook =>
  kind === 'destroyed' || kind === 'down' ? kind : (replica?.role ?? 'starting');

function cardWord(world: World, look: CardLook, replica: Replica | null, region: RegionId): string {
  if (look === 'starting')
    return world.regions[region] === undefined ? t('starting') : t('no replica');
  if (look === 'destroyed') return t('disk gone');
  if (look !== 'follower' || replica === null) return standingWord(look);
  const role = roleOf(replica);
  const lag = lagOf(replica, leaderOf(world, region));
  return role === 'follower' && lag > LAG_WORTH_A_WORD
    ? t('lags {lag, number}', { lag })
    : standingWord(role);
}

function leaseDial(world: World, replica: Replica): DialModel | null {
  if (replica.role !== 'leader') return null;
  const lease = leaseOf(world, replica);
  return lease === null
    ? { kind: 'none', from: 0, to: 0 }
    : { kind: lease.state, from: lease.from, to: lease.until };
}

/** Who votes on each side, while there are two. */
export function voterSets(world: World, region: RegionId): VoterSet[] {
  const replicas = replicasOf(world, region);
  const known = world.regions[region]?.region;
  return majoritiesOf(membersIn(world, region)).flatMap(({ side, voters, needed }) => {
    if (side === 'only') return [];
    const nodes = voters.flatMap((peer) => {
      const store = storeOfPeer(known, peer) ?? replicas.find((each) => each.peer === peer)?.store;
      return store === undefined ? [] : [store];
    });
    const count = voters.length;
    const words =
      side === 'old'
        ? t('old voters: {needed} of {count}', { needed, count })
        : t('new voters: {needed} of {count}', { needed, count });
    return [{ side, nodes, words }];
  });
}

export function replicasWords(world: World, region: RegionId): string {
  const learners = membersIn(world, region).learners.length;
  const voters = votersIn(membersIn(world, region)).length;
  if (learners > 0)
    return t(
      '{voters, plural, one {# voter} other {# voters}}, {learners, plural, one {# learner} other {# learners}}',
      { voters, learners },
    );
  const count = voters || replicasOf(world, region).length;
  return t('{count, plural, one {# replica} other {# replicas}}', { count });
}

function cardSays({ name, word, look, numbers, votes }: ReturnType<typeof cardOf>): string {
  const parts = [name, word];
  if (numbers !== null) {
    const term = commas(numbers.term);
    const log = commas(numbers.lastIndex);
    const commit = commas(numbers.commit);
    parts.push(
      look === 'down'
        ? t('on disk: term {term}, log to {log}', { term, log })
        : t('term {term}, log to {log}, commit {commit}', { term, log, commit }),
    );
  }
  if (votes !== null) {
    const count = votersWho(votes, 'has').length;
    parts.push(t('{count} of {voters} votes', { count, voters: votes.length }));
  }
  return series(parts);
}

export function clientCard(world: World, node: NodeState): ClientCardModel {
  const card = clientAtWork(world, node);
  const cut = cutWords(world, node.id);
  return { ...card, cut, ariaLabel: cut === null ? card.ariaLabel : series([card.ariaLabel, cut]) };
}

const statusWord = (status: NodeState['status']): string =>
  standingWord(status === 'paused' ? status : 'down');

function clientAtWork(world: World, { id, status }: NodeState): Omit<ClientCardModel, 'cut'> {
  const client = world.clients[id];
  const operation = client === undefined ? undefined : newestOf(client);
  const idle = { node: id, status, asks: null, answer: null, state: null, isRead: false };
  const labelled = (doing: string) => t('Client {client}, {doing}', { client: id, doing });
  if (status !== 'up') {
    const word = statusWord(status);
    return { ...idle, asks: word, tone: 'failed', ariaLabel: labelled(word) };
  }
  if (world.program?.client === id) {
    const work = programAtWork(world, world.program.newest);
    return { ...idle, ...work, state: STATES[work.tone]() };
  }
  if (operation === undefined) return { ...idle, tone: 'quiet', ariaLabel: labelled(t('idle')) };
  const asks = printWhat(operation.request);
  const { tone, answer } = answerOf(operation);
  const found = foundBy(operation);
  const state = found ?? STATES[tone]();
  const ariaLabel = labelled(series([asks, answer]));
  return { ...idle, asks, tone, answer, state, isRead: found !== null, ariaLabel };
}

const STATES = {
  waits: () => t('waiting'),
  ok: () => t('done'),
  unsure: () => t('unknown'),
  failed: () => t('failed'),
} as const;

/** What an operation found, if there is more to say than that it is done. */
function foundBy({ outcome }: Operation): string | null {
  if (outcome?.status !== 'ok') return null;
  const { result } = outcome;
  if (result.type === 'get')
    return result.value === null ? t('not found') : t('= {value}', { value: shown(result.value) });
  if (result.type === 'cas') return result.succeeded ? null : t('no swap');
  if (result.type !== 'scan' && result.type !== 'keys') return null;
  const count = (result.type === 'scan' ? result.pairs : result.keys).length;
  return t('{count, plural, one {# key} other {# keys}}', { count });
}

const FATE_TONES = { open: 'waits', ok: 'ok', retry: 'waits', error: 'failed' } as const;

function programAtWork(world: World, newest: Exchange) {
  const fate = fateOf(newest);
  const answer =
    fate === 'open'
      ? t('waiting for {node}', { node: nodeName(newest.to) })
      : answerWords(world, newest);
  const asks = newest.rpc;
  return {
    asks,
    answer,
    tone: FATE_TONES[fate],
    ariaLabel: series([t('Your program'), asks, answer]),
  };
}

const newestOf = (client: ClientState): Operation | undefined =>
  client.open.at(-1) ?? client.ended.at(-1);

function answerOf(operation: Operation): { tone: keyof typeof STATES; answer: string } {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
      return {
        tone: 'waits',
        answer:
          status.wants === 'region' ? t('asking PD for the Region') : t('waiting for a timestamp'),
      };
    case 'waiting':
      return { tone: 'waits', answer: t('waiting for {node}', { node: nodeName(status.store) }) };
    case 'retrying':
      return { tone: 'waits', answer: backOffShort(status.backoff.kind, status.backoff.error) };
    case 'abandoned':
      return { tone: 'failed', answer: t('the client lost power') };
    case 'unknown':
      return { tone: 'unsure', answer: t('unknown') };
    case 'ok':
    case 'failed': {
      const parts = [outcomeWord(operation, status.outcome), servedWord(operation)];
      return { tone: status.kind, answer: parts.filter(Boolean).join(' · ') };
    }
  }
  return assertNever(status);
}

function pdLine(world: World, { status }: NodeState, region: RegionId): string {
  if (status !== 'up') return statusWord(status);
  const known = world.pd.regions[region];
  if (known !== undefined)
    return t('routes to {store}', { store: nodeName(`s${known.leader.storeId}`) });
  return Object.keys(world.pd.regions).length === 0 ? t('no Region yet') : t('leader: unknown');
}

function pdCard(world: World, node: NodeState, region: RegionId): PdCardModel {
  const line = pdLine(world, node, region);
  const cut = cutWords(world, node.id);
  const ariaLabel = series([t('Placement driver'), line, ...(cut === null ? [] : [cut])]);
  return { node: node.id, status: node.status, line, cut, ariaLabel };
}

/** Neighbors in a group of three, and any two members whose link is cut while one of them has others. */
function memberLinks(world: World): LinkModel[] {
  const members = memberModels(world);
  return members.flatMap((a, i) =>
    members.slice(i + 1).flatMap((b, j) => {
      const cutThere = isCut(world, a.node, b.node);
      const cutBack = isCut(world, b.node, a.node);
      const isShown =
        (members.length === 3 && j === 0) || ((cutThere || cutBack) && !a.isCutOff && !b.isCutOff);
      return isShown ? [{ a: a.node, b: b.node, talking: true, cutThere, cutBack }] : [];
    }),
  );
}

/** Each pair of stores: talking (two lanes), quiet (dots), or cut one way or both. */
function linksOf(world: World, stores: readonly NodeState[], region: RegionId): LinkModel[] {
  const centre = candidateOf(world, region) ?? lastLeaderOf(world, region);
  const talk = (a: NodeId, b: NodeId) =>
    world.flights.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const leaders = new Set([centre?.store, leaderOf(world, region)?.store]);
  const holders = new Set(replicasOf(world, region).map(({ store }) => store));
  const isLed = (a: NodeId, b: NodeId) => leaders.has(a) && holders.has(b);
  return stores.flatMap((a, i) =>
    stores.slice(i + 1).map((b) => ({
      a: a.id,
      b: b.id,
      talking: stores.length <= 3 || isLed(a.id, b.id) || isLed(b.id, a.id) || talk(a.id, b.id),
      isDown: !isAlive(world, a.id) || !isAlive(world, b.id),
      cutThere: isCut(world, a.id, b.id),
      cutBack: isCut(world, b.id, a.id),
    })),
  );
}
