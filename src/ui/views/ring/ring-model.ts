// What the ring shows of a world: one plain card per store, client and driver, and the state of each lane. Messages are
// drawn apart, once a frame.

import { assertNever } from '../../../base/assert.ts';
import { printWhat } from '../../../lab/commands/clients.ts';
import type { ClientState, Operation } from '../../../projections/state/clients.ts';
import type { NodeState } from '../../../projections/state/cluster.ts';
import type { Replica, Role } from '../../../projections/state/raft.ts';
import { fateOf } from '../../../projections/programs/wire.ts';
import type { Exchange } from '../../../projections/state/program.ts';
import { answerWords } from '../../../projections/programs/wire-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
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
import { commas, nodeName, plural } from '../../../projections/state/format.ts';
import { lagOf, roleOf } from '../../../projections/raft/replica-status.ts';
import { operationStatus } from '../../../projections/clients/operation-status.ts';
import { storeStatus, type StoreStatus } from '../../../projections/cluster/store-status.ts';
import { shortStandingWord, standingWord } from '../../../projections/raft/replica-words.ts';
import { installWords } from '../../controls/raft/progress-words.ts';
import { outcomeWord, servedWord } from '../../kit/words.ts';
import { memberModels } from '../pd/member-model.ts';
import { candidateOf, isCut, lastLeaderOf, nodesOf } from '../../world/readings.ts';
import { culpritOf } from '../../../projections/rules/written-words.ts';

/** What a card looks like. `starting`: it runs and has no replica. */
export type CardLook = Role | 'starting' | 'down' | 'destroyed';

export type StoreCardModel = ReturnType<typeof storeCard>;

export interface LeaseDialModel {
  readonly state: 'valid' | 'suspect' | 'none';
  readonly from: Micros;
  readonly to: Micros;
}

/** While the configuration is joint: who votes on one side, and how many of them decide. */
export interface VoterSet {
  readonly side: 'old' | 'new';
  readonly nodes: readonly NodeId[];
  /** `old 2 of 3` */
  readonly words: string;
}

export interface ClientCardModel {
  readonly node: NodeId;
  readonly status: NodeState['status'];
  /** The newest operation, in words. */
  readonly asks: string | null;
  readonly tone: 'quiet' | 'waits' | 'ok' | 'unsure' | 'failed';
  readonly answer: string | null;
  /** Which of its links are cut, in words; null: none is. */
  readonly cut: string | null;
  readonly ariaLabel: string;
}

export interface PdCardModel {
  readonly node: NodeId;
  readonly status: NodeState['status'];
  readonly line: string;
  readonly ariaLabel: string;
}

export type RingModel = ReturnType<typeof ringModel>;
export type LinkModel = RingModel['links'][number];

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
    /** `3 replicas` · `3 voters, 1 learner` */
    replicas: replicasWords(world, region),
    /** The old and the new voters; none where it is not joint. */
    sets: voterSets(world, region),
  };
}

/** The card, and the same in words, for screen readers. */
function storeCard(world: World, node: NodeState, region: RegionId) {
  const card = cardOf(world, node, region);
  return { ...card, ariaLabel: cardSays(card, world.replicas[node.id]?.[region] ?? null) };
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
    word: paused ? `${word}, paused` : word,
    shortWord:
      paused || look === 'pre-candidate'
        ? shortStandingWord(paused ? 'paused' : 'pre-candidate')
        : word,
    term: alive ? (replica?.term ?? null) : null,
    note: alive ? noteOf(replica) : null,
    lastIndex: replica?.log.lastIndex ?? 0,
    commit: replica?.commit ?? 0,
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
    learner: replica !== null && replica.members.learners.includes(replica.peer),
    /** The snapshot that it takes in, and how far that is. */
    installing: alive && replica !== null ? installWords(replica) : null,
    /** The oldest synced write under way. */
    writing: write && alive ? { from: write.startedAt, to: write.durableAt } : null,
    /** Of a store that is down: what its disk holds. */
    diskLines: alive ? [] : diskLines(world, node, replica, false),
    shortDiskLines: alive ? [] : diskLines(world, node, replica, true),
    regionExists: world.regions[region] !== undefined,
  };
}

const lookOf = ({ kind }: StoreStatus, replica: Replica | null): CardLook =>
  kind === 'destroyed' || kind === 'down' ? kind : (replica?.role ?? 'starting');

function cardWord(world: World, look: CardLook, replica: Replica | null, region: RegionId): string {
  if (look === 'starting') return world.regions[region] === undefined ? 'starting' : 'no replica';
  if (look === 'destroyed') return 'disk gone';
  if (look !== 'follower' || replica === null) return standingWord(look);
  const role = roleOf(replica);
  const lag = lagOf(replica, leaderOf(world, region));
  return role === 'follower' && lag > LAG_WORTH_A_WORD ? `lags ${commas(lag)}` : standingWord(role);
}

function leaseDial(world: World, replica: Replica): LeaseDialModel | null {
  if (replica.role !== 'leader') return null;
  const lease = leaseOf(world, replica);
  return lease === null
    ? { state: 'none', from: 0, to: 0 }
    : { state: lease.state, from: lease.from, to: lease.until };
}

/** Who votes on each side, while there are two. */
function voterSets(world: World, region: RegionId): VoterSet[] {
  const replicas = replicasOf(world, region);
  const known = world.regions[region]?.region;
  return majoritiesOf(membersIn(world, region)).flatMap(({ side, voters, needed }) => {
    if (side === 'only') return [];
    const nodes = voters.flatMap((peer) => {
      const store = storeOfPeer(known, peer) ?? replicas.find((each) => each.peer === peer)?.store;
      return store === undefined ? [] : [store];
    });
    return [{ side, nodes, words: `${side} ${needed} of ${voters.length}` }];
  });
}

function replicasWords(world: World, region: RegionId): string {
  const { learners } = membersIn(world, region);
  const voters = votersIn(membersIn(world, region)).length;
  if (learners.length === 0) return plural(voters || replicasOf(world, region).length, 'replica');
  return `${plural(voters, 'voter')}, ${plural(learners.length, 'learner')}`;
}

function noteOf(replica: Replica | null): string | null {
  if (replica === null || replica.role !== 'follower') return null;
  if (replica.leader !== null || replica.votedFor === null) return null;
  return `voted for ${nodeName(replica.votedFor)}`;
}

function diskLines(
  world: Pick<World, 'hasStrayed'>,
  node: NodeState,
  replica: Replica | null,
  short: boolean,
): string[] {
  if (node.status === 'destroyed') return [short ? 'disk gone' : 'its disk is gone'];
  if (node.panic !== null) return [`stopped by ${culpritOf(world)}`, 'its disk is intact'];
  if (replica === null) return ['no replica here', 'memory is gone'];
  const what = short ? '' : `term ${commas(replica.disk.term)}, log `;
  return [`disk: ${what}to ${commas(replica.disk.lastIndex)}`, 'memory is gone'];
}

function cardSays(card: ReturnType<typeof cardOf>, replica: Replica | null): string {
  const parts = [card.name, card.word];
  if (card.term !== null) parts.push(`term ${card.term}`);
  if (card.diskLines.length > 0) parts.push(...card.diskLines);
  else if (replica !== null)
    parts.push(`log to ${commas(card.lastIndex)}`, `commit ${commas(card.commit)}`);
  if (card.votes !== null)
    parts.push(`${votersWho(card.votes, 'has').length} of ${card.votes.length} votes`);
  return parts.join(', ');
}

export function clientCard(world: World, node: NodeState): ClientCardModel {
  const card = clientAtWork(world, node);
  const cut = cutWords(world, node.id);
  return { ...card, cut, ariaLabel: cut === null ? card.ariaLabel : `${card.ariaLabel}, ${cut}` };
}

function clientAtWork(world: World, node: NodeState): Omit<ClientCardModel, 'cut'> {
  const client = world.clients[node.id];
  const operation = client === undefined ? undefined : newestOf(client);
  const base = { node: node.id, status: node.status };
  if (node.status !== 'up')
    return {
      ...base,
      asks: node.status,
      answer: null,
      tone: 'failed',
      ariaLabel: `Client ${node.id}, ${node.status}`,
    };
  if (world.program?.client === node.id)
    return { ...base, ...programAtWork(world, world.program.newest) };
  if (operation === undefined)
    return {
      ...base,
      asks: null,
      answer: null,
      tone: 'quiet',
      ariaLabel: `Client ${node.id}, idle`,
    };
  const asks = printWhat(operation.request);
  const { tone, answer } = answerOf(operation);
  return { ...base, asks, tone, answer, ariaLabel: `Client ${node.id}, ${asks}, ${answer}` };
}

const FATE_TONES = { open: 'waits', ok: 'ok', retry: 'waits', error: 'failed' } as const;

function programAtWork(world: World, newest: Exchange) {
  const fate = fateOf(newest);
  const answer =
    fate === 'open' ? `waiting for ${nodeName(newest.to)}` : answerWords(world, newest);
  const asks = newest.rpc;
  return { asks, answer, tone: FATE_TONES[fate], ariaLabel: `Your program, ${asks}, ${answer}` };
}

const newestOf = (client: ClientState): Operation | undefined =>
  client.open.at(-1) ?? client.ended.at(-1);

function answerOf(operation: Operation): Pick<ClientCardModel, 'tone' | 'answer'> {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
      return {
        tone: 'waits',
        answer: status.wants === 'region' ? 'asking PD for the Region' : 'waiting for PD',
      };
    case 'waiting':
      return { tone: 'waits', answer: `waiting for ${nodeName(status.store)}` };
    case 'retrying':
      return { tone: 'waits', answer: backOffShort(status.backoff.kind, status.backoff.error) };
    case 'abandoned':
      return { tone: 'failed', answer: 'the client lost power' };
    case 'unknown':
      return { tone: 'unsure', answer: 'unknown' };
    case 'ok':
    case 'failed': {
      const parts = [outcomeWord(operation, status.outcome), servedWord(operation)];
      return { tone: status.kind, answer: parts.filter(Boolean).join(' · ') };
    }
  }
  return assertNever(status);
}

function pdCard(world: World, node: NodeState, region: RegionId): PdCardModel {
  const known = world.pd.regions[region];
  const line =
    node.status !== 'up'
      ? node.status
      : known === undefined
        ? Object.keys(world.pd.regions).length === 0
          ? 'no Region yet'
          : 'leader: unknown'
        : `routes to ${nodeName(`s${known.leader.storeId}`)}`;
  return { node: node.id, status: node.status, line, ariaLabel: `Placement driver, ${line}` };
}

/** Neighbors in a group of three, and any two members whose link is cut while one of them has others. */
function memberLinks(world: World) {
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
function linksOf(world: World, stores: readonly NodeState[], region: RegionId) {
  const centre = candidateOf(world, region) ?? lastLeaderOf(world, region);
  const talk = (a: NodeId, b: NodeId) =>
    world.flights.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const leaders = new Set([centre?.store, leaderOf(world, region)?.store]);
  return stores.flatMap((a, i) =>
    stores.slice(i + 1).map((b) => ({
      a: a.id,
      b: b.id,
      talking: stores.length <= 3 || leaders.has(a.id) || leaders.has(b.id) || talk(a.id, b.id),
      cutThere: isCut(world, a.id, b.id),
      cutBack: isCut(world, b.id, a.id),
    })),
  );
}
