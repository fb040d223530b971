// Why a client waits or got its answer, and why a key is locked or a transaction failed.

import { textOf, type Bytes } from '../../base/bytes.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Operation } from '../state/clients.ts';
import { versionsOn, type TxnPhase } from '../state/mvcc.ts';
import { leaderOf, operation } from '../facts/questions.ts';
import { linkKey, type World } from '../state/world.ts';
import { requestWords } from '../words/request-words.ts';
import { callErrorWords, withSetback } from '../words/failure-words.ts';
import { endedWords } from '../words/outcome-words.ts';
import { keysWord, tsWord } from '../words/txn-words.ts';
import { holdUpOf } from '../facts/setback.ts';
import { storeOfKey } from '../facts/key-home.ts';
import { lifeLeft, noVersionsWords } from '../words/versions-text.ts';
import { clock, duration, nodeName, shown } from '../state/format.ts';
import type { AnyVerdict } from '../words/rule-words.ts';
import { decisive, newest, plainly, reason, type Asked, type Reason } from './reason.ts';
import { notUp, whyEntry } from './raft-answers.ts';

export function whyClient(asked: Asked, id: NodeId): Reason[] {
  const client = asked.world.clients[id];
  const me = nodeName(id);
  if (client === undefined) return [plainly(`There is no client ${id}.`)];
  if (asked.world.nodes[id]?.status !== 'up') return [notUp(asked, id)];
  const open = client.open[0] ?? client.ended.at(-1);
  return open === undefined
    ? [plainly(`${me} has not sent a request yet.`)]
    : whyOperation(asked, open.op);
}

export function whyOperation(asked: Asked, op: number): Reason[] {
  const found = operation(asked.world, op);
  if (found === null)
    return [plainly(`Operation ${op} is unknown. It never existed, or it is too old to be kept.`)];
  return found.outcome === null ? whyOpen(asked, found) : whyEnded(asked, found);
}

/** `Operation 3: c1 asked to write a = 3, and` */
const called = ({ op, client, request }: Operation): string =>
  `Operation ${op}: ${nodeName(client)} asked to ${requestWords(request)}`;

/** The number that the client gave its newest call of this operation. */
function callOf(asked: Asked, { op, client }: Operation): number | null {
  const [routed] = newest(asked, 'client/routed', { store: client }).filter(
    ({ event }) => event.op === op,
  );
  if (routed === undefined) return null;
  const sent = asked.records
    .ofType('network/sent')
    .find(({ id, event }) => id.node === client && id.n > routed.id.n && isCall(event));
  return sent?.event.type === 'network/sent' && 'id' in sent.event.message
    ? sent.event.message.id
    : null;
}

const isCall = (event: { readonly type: string; readonly message?: unknown }): boolean =>
  /^(kv|txn)/.test((event.message as { type?: string } | undefined)?.type ?? '');

function whyOpen(asked: Asked, found: Operation): Reason[] {
  const { world } = asked;
  const { client, waiting, to, op } = found;
  const head = called(found);
  if (found.abandoned) return [plainly(`${head}, then lost its power.`)];
  if (waiting !== null) {
    const [backed] = newest(asked, 'client/backed-off', { store: client }).filter(
      ({ event }) => event.op === op,
    );
    const left = duration(Math.max(0, waiting.until - world.at));
    const sentence = withSetback(
      `${head}, and will retry in ${left}: ${callErrorWords(waiting.error)}`,
      holdUpOf(world, found, waiting.error),
    );
    const first = backed === undefined ? plainly(`${sentence}.`) : reason(sentence, backed);
    return [first, ...refusal(asked, found)];
  }
  if (to === null) return [plainly(`${head}, and is asking PD which Region has the key.`)];
  const call = callOf(asked, found);
  const [proposed] = newest(asked, 'raftstore/proposed', { store: to }).filter(
    ({ event }) => event.client === client && event.request === call,
  );
  if (proposed !== undefined) {
    const { index, region } = proposed.event;
    const first = reason(
      `${head}. It is entry ${index} of ${nodeName(to)}’s log and not answered yet`,
      proposed,
    );
    return [first, ...whyEntry(asked, { index, region })];
  }
  const waits = `${head}, and is waiting for ${nodeName(to)}, ${obstacle(asked, client, to)}`;
  return [plainly(`${withSetback(waits, holdUpOf(world, found, null))}.`)];
}

function obstacle({ world }: Asked, client: NodeId, to: NodeId): string {
  const status = world.nodes[to]?.status;
  if (status === 'paused') return 'which is paused';
  if (status !== 'up') return 'which is down';
  if (world.links[linkKey(client, to)]?.cut === true) return 'but the link to it is cut';
  if (world.links[linkKey(to, client)]?.cut === true) return 'but the link back is cut';
  return 'which has not answered yet';
}

/** The newest rejection of one of its calls. */
function refusal(asked: Asked, { client, region, calls, endedAt }: Operation): Reason[] {
  const [refused] = newest(asked, 'raftstore/request-refused').filter(
    ({ at, event }) =>
      event.client === client && calls.includes(event.request) && at < (endedAt ?? Infinity),
  );
  if (refused === undefined) return [];
  const { error } = refused.event;
  const leader = region === null ? null : leaderOf(asked.world, region);
  const now =
    leader === null ? 'there is no leader now' : `${nodeName(leader.store)} is the leader now`;
  return [reason(`${nodeName(refused.id.node)} rejected it with ${error.type}; ${now}`, refused)];
}

function whyEnded(asked: Asked, found: Operation): Reason[] {
  const { outcome, op, client, attempts } = found;
  const [ended] = newest(asked, 'client/op-ended', { store: client }).filter(
    ({ event }) => event.op === op,
  );
  if (outcome === null) return [];
  const tries = attempts > 1 ? ` (${attempts} attempts)` : '';
  // A lost lock replaces the error of a failure. Any other setback is a sentence of its own, after the attempts.
  const { setback = null } = found;
  const isApart = setback?.type !== 'lost-lock' || outcome.status !== 'failed';
  const words = endedWords(nodeName(client), {
    ...found,
    outcome,
    setback: isApart ? null : setback,
  });
  const sentence = withSetback(`Operation ${op}: ${words}${tries}`, isApart ? setback : null);
  const first = ended === undefined ? plainly(`${sentence}.`) : reason(sentence, ended);
  const took = (found.endedAt ?? found.startedAt) - found.startedAt;
  // After retries, the chain says what took the time. How the last attempt succeeded would only push it out of sight.
  const details =
    attempts > 1 && outcome.status === 'ok' && found.served === null ? [] : behind(asked, found);
  return [
    first,
    ...details,
    ...(took === 0 ? [] : [plainly(`The operation took ${duration(took)}.`)]),
  ];
}

/** What a store did for it: how it answered a read, which entry a write became. */
function behind(asked: Asked, found: Operation): Reason[] {
  const call = callOf(asked, found);
  const isOurs = ({ event }: { event: { client: string; request: number } }) =>
    event.client === found.client && event.request === call;
  const read = newest(asked, 'raftstore/read-served').find(isOurs);
  if (read !== undefined) return readReasons(asked, read);
  const proposed = newest(asked, 'raftstore/proposed').find(isOurs);
  // Unless it succeeded, its index may hold another leader's entry by now.
  if (proposed !== undefined && found.outcome?.status === 'ok')
    return whyEntry(asked, proposed.event);
  return found.outcome?.status === 'ok' ? [] : refusal(asked, found);
}

const PATHS = {
  local: 'from its lease, which ends before its followers’ election timeouts do',
  'read-index': 'after a majority had confirmed that it is still the leader',
  replica: 'as a follower, after its leader had told it how far to apply',
} as const;

function readReasons(
  asked: Asked,
  read: ReturnType<typeof newest<'raftstore/read-served'>>[number],
): Reason[] {
  const { path, readIndex, region } = read.event;
  const me = nodeName(read.id.node);
  const first = reason(
    `${me} answered it at ${clock(read.at)} with everything up to entry ${readIndex}, ${PATHS[path]}`,
    read,
    path === 'local' ? { rule: 'raftstore/lease-valid', holds: true, facts: {} } : null,
  );
  const confirmed = newest(asked, 'raft/read-index-confirmed', { region }).find(
    ({ n, event }) => n < read.n && event.index === readIndex,
  );
  return path === 'local' || confirmed === undefined
    ? [first]
    : [
        first,
        reason(
          `${nodeName(confirmed.id.node)} was still the leader`,
          confirmed,
          confirmed.event.verdict,
        ),
      ];
}

export function whyKey(asked: Asked, key: Bytes): Reason[] {
  const { world } = asked;
  const store = storeOfKey(world, key);
  const versions = store === null ? null : versionsOn(world.transactions, store, key);
  const name = shown(key);
  if (versions === null) return [plainly(noVersionsWords(world, key))];
  const { lock } = versions;
  const blocked = newest(asked, 'mvcc/read-blocked').find(({ event }) => event.key === key);
  const met =
    blocked === undefined
      ? []
      : [
          reason(
            `A read at ${tsWord(world, blocked.event.readTs)} met lock ${tsWord(world, blocked.event.lockTs)} and had to resolve it first`,
            blocked,
            inOrder(world, decisive(blocked.event.verdicts, true)),
          ),
        ];
  if (lock === null) return [plainly(`${name} is not locked.`), ...met];
  const [written] = newest(asked, 'mvcc/lock-written').filter(({ event }) => event.key === key);
  const owner = world.transactions.list.find(({ startTs }) => startTs === lock.startTs);
  const left = lifeLeft(world, lock);
  const who =
    owner === undefined
      ? `transaction ${tsWord(world, lock.startTs)}`
      : `${owner.name}, which ${PHASES[owner.phase]}`;
  const life =
    left === null
      ? 'the lock has expired, so any client may resolve it'
      : `the lock expires in ${left}`;
  const sentence = `${name} is locked by ${who}. Its primary is ${textOf(lock.primary)}, and ${life}`;
  return [written === undefined ? plainly(`${sentence}.`) : reason(sentence, written), ...met];
}

export function whyTransaction(asked: Asked, name: string): Reason[] {
  const { world } = asked;
  const txn = world.transactions.list.findLast((each) => each.name === name);
  if (txn === undefined) return [plainly(`There is no transaction ${name}.`)];
  const keys = txn.buffer.length === 0 ? 'no keys' : keysWord(txn.buffer.map(([key]) => key));
  const head = `${nodeName(txn.client)}'s transaction ${name} ${PHASES[txn.phase]}, with ${keys}`;
  const refused = (['txn/prewrite-rejected', 'txn/commit-rejected'] as const)
    .flatMap((type) => newest(asked, type))
    .filter(({ event }) => event.startTs === txn.startTs)
    .toSorted((a, b) => b.n - a.n)[0];
  const [ended] = newest(asked, 'client/txn-ended').filter(
    ({ event }) => event.startTs === txn.startTs,
  );
  const first = ended === undefined ? plainly(`${head}.`) : reason(head, ended);
  if (refused === undefined) return [first];
  const verdict =
    refused.event.verdicts.find(({ rule, holds }) => holds && rule === 'txn/write-conflict') ??
    refused.event.verdicts.at(-1) ??
    null;
  return [
    first,
    reason(`${nodeName(refused.id.node)} rejected it`, refused, inOrder(world, verdict)),
  ];
}

const PHASES: Readonly<Record<TxnPhase, string>> = {
  open: 'is open',
  prewriting: 'is locking its keys',
  committing: 'is committing',
  committed: 'is committed',
  'rolled-back': 'is rolled back',
  failed: 'has failed',
  undetermined: 'has an unknown outcome',
  abandoned: 'lost its client',
};

/** With timestamps as they are shown everywhere else: by their position. */
function inOrder(world: World, verdict: AnyVerdict | null): AnyVerdict | null {
  if (verdict === null) return null;
  const facts = Object.entries(verdict.facts).map(([name, value]) => [
    name,
    /^ts$|Ts$/.test(name) && typeof value === 'number' ? tsWord(world, value) : value,
  ]);
  return { ...verdict, facts: Object.fromEntries(facts) };
}
