// Transactions: what clients do for them, and what stores do with their locks. Lines of stores come from leaders: a
// rejection at once, all else once it is applied.

import type { LoomEvent } from '../../sim/record.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import { asksPrimary } from '../facts/read-at.ts';
import { txnOf } from '../facts/transaction.ts';
import type { World } from '../state/world.ts';
import type { EventLine } from '../words/event-line.ts';
import { nodeName, shown } from '../state/format.ts';
import { strong, type Glyph, type Part } from '../words/line.ts';
import { keysWord, tsWord, txnErrorWords, txnName } from '../words/txn-words.ts';
import { serves, type LinesTable, type Scene } from './table.ts';

const asked = (
  client: NodeId,
  op: number,
  glyph: Glyph,
  ...pieces: (string | Part)[]
): EventLine => ({ glyph, family: 'clients', nodes: [client], op, pieces });

const answered = (scene: Scene, glyph: Glyph, words: string): EventLine =>
  serves(scene, glyph, words);

export const transactions = {
  'client/txn-begun': ({ op, name, startTs }, { world, node }) =>
    asked(
      node,
      op,
      'answer',
      `${nodeName(node)} began ${name} at timestamp ${tsWord(world, startTs)}`,
    ),
  'client/txn-prewriting': ({ op, startTs, keys, primary, path }, { world, node }) => {
    const words = `${txnName(world, startTs)} sent prewrites for ${keysWord(keys)}`;
    if (path === '1pc') return asked(node, op, 'client', `${words}, to commit in one phase`);
    return asked(node, op, 'client', `${words}; the primary is ${shown(primary)}`);
  },
  'client/txn-fell-back': ({ op, startTs, to, why }, { world, node }) => {
    const how = to === 'async' ? 'with an async commit' : 'in two phases';
    const reason =
      why === 'store' ? 'a store could not date the commit' : 'one request is not enough';
    return asked(node, op, 'client', `${txnName(world, startTs)} will commit ${how}: ${reason}`);
  },
  'client/txn-locking': ({ op, startTs, keys }, { world, node }) =>
    asked(node, op, 'client', `${txnName(world, startTs)} asked for the lock on ${keysWord(keys)}`),
  'client/txn-committing': ({ op, startTs, commitTs, primary }, { world, node }) => {
    const words = `${txnName(world, startTs)} sent the commit of its primary ${shown(primary)}`;
    return asked(node, op, 'commit', `${words} at timestamp ${tsWord(world, commitTs)}`);
  },
  'client/txn-cleaning': ({ op, startTs, commitTs, keys }, { world, node }) =>
    commitTs === null
      ? asked(
          node,
          op,
          'client',
          `${txnName(world, startTs)} started to remove its locks: ${keysWord(keys)}`,
        )
      : asked(
          node,
          op,
          'commit',
          `${txnName(world, startTs)} started to commit ${keysWord(keys)} in the background`,
        ),
  'client/txn-ended': ({ op, name, status, commitTs }, { world, node }) =>
    status === 'committed' && commitTs !== null
      ? asked(
          node,
          op,
          'answer',
          strong(`${name} committed at timestamp ${tsWord(world, commitTs)}`),
        )
      : null,
  'client/lock-met': ({ op, startTs, key, lockTs, primary }, { world, node }) => {
    const other = txnName(world, lockTs);
    const words = `${whoMet({ world, node }, startTs)} found ${shown(key)} locked by ${other}`;
    if (!asksPrimary(world)) return asked(node, op, 'refused', words);
    return asked(node, op, 'refused', `${words}, and asked ${other}'s primary, ${shown(primary)}`);
  },
  'client/lock-settled': (event, { world, node }) =>
    asked(node, event.op, 'client', settledWords({ world, node }, event)),

  'txn/prewritten': ({ startTs, keys, onePcCommitTs }, scene) => {
    const name = txnName(scene.world, startTs);
    return onePcCommitTs === 0
      ? answered(scene, 'commit', `locked ${keysWord(keys)} for ${name}`)
      : answered(
          scene,
          'commit',
          `committed ${keysWord(keys)} of ${name} in one phase, without locks`,
        );
  },
  'txn/committed': ({ startTs, keys, commitTs }, { world, ...scene }) => {
    const words = `committed ${keysWord(keys)} of ${txnName(world, startTs)}`;
    return answered(
      { world, ...scene },
      'commit',
      `${words} at timestamp ${tsWord(world, commitTs)}`,
    );
  },
  'txn/rolled-back': ({ startTs, keys }, scene) =>
    answered(
      scene,
      'conflict',
      `rolled back ${keysWord(keys)} of ${txnName(scene.world, startTs)}`,
    ),
  'txn/prewrite-rejected': rejected('prewrite'),
  'txn/commit-rejected': rejected('commit'),
  'txn/rollback-rejected': rejected('rollback'),
  'txn/resolve-rejected': rejected('lock resolution'),
  'txn/status-check-rejected': rejected('status check'),
  'txn/status-checked': ({ startTs, action, primary }, scene) => {
    if (action !== 'TTLExpireRollback' && action !== 'LockNotExistRollback') return null;
    const why = action === 'TTLExpireRollback' ? 'its lock has expired' : 'it holds no lock';
    const what = `rolled back ${txnName(scene.world, startTs)} at its primary ${shown(primary)}`;
    return answered(scene, 'conflict', `${what}: ${why}`);
  },
  'txn/locks-resolved': ({ startTs, keys, commitTs }, scene) => {
    if (keys.length === 0) return null;
    const did = Number(commitTs) > 0 ? 'committed' : 'rolled back';
    const why = whyResolved(scene.world, startTs, did);
    return answered(scene, 'commit', `${did} ${keysWord(keys)}: ${why}`);
  },
  'txn/secondaries-checked': ({ startTs, keys, status }, scene) => {
    const name = txnName(scene.world, startTs);
    const found =
      status === 'Locked' ? 'still locked' : status === 'Committed' ? 'committed' : 'not locked';
    return answered(
      scene,
      'client',
      `checked ${keysWord(keys)} for ${name}’s async commit: ${found}`,
    );
  },
  'txn/lock-wait-started': ({ startTs, key, lockTs }, scene) => {
    const who = txnName(scene.world, startTs);
    const holder = txnName(scene.world, lockTs);
    return answered(
      scene,
      'refused',
      `keeps ${who} waiting: ${holder} holds the lock on ${shown(key)}`,
    );
  },
  'txn/deadlock-found': ({ startTs, lockTs, key }, scene) => {
    const who = txnName(scene.world, startTs);
    const holder = txnName(scene.world, lockTs);
    const why = `${holder} holds ${shown(key)} and waits for ${who}`;
    return answered(scene, 'conflict', `found a deadlock and refused the lock to ${who}: ${why}`);
  },
  'mvcc/read-blocked': ({ readTs, lockTs, key }, scene) => {
    const { world } = scene;
    const why = `${shown(key)} is locked by ${txnName(world, lockTs)}`;
    return answered(
      scene,
      'refused',
      `blocked a read at timestamp ${tsWord(world, readTs)}: ${why}`,
    );
  },
} satisfies LinesTable<'client' | 'txn' | 'mvcc'>;

/** What the client that resolves a lock went by. */
function whyResolved(world: World, startTs: PlainTs, did: 'committed' | 'rolled back'): string {
  const txn = txnOf(world, startTs);
  const name = txnName(world, startTs);
  if (txn?.checked === 'locked' && did === 'committed') return `every key of ${name} was locked`;
  if (txn?.checked === 'committed') return `another key of ${name} is committed`;
  if (txn?.checked === 'missing') return `a key of ${name} was not locked`;
  const primary = txn?.keys.find(({ key }) => key === txn.primary);
  const isUnasked = did === 'rolled back' && primary !== undefined && primary.end !== 'rolled-back';
  return isUnasked && !asksPrimary(world)
    ? `${name}’s lock had expired, and nobody asked its primary`
    : `the primary of ${name} is ${did}`;
}

type Rejected = Extract<
  LoomEvent,
  { type: `txn/${'prewrite' | 'commit' | 'rollback' | 'resolve' | 'status-check'}-rejected` }
>;

function rejected(what: string) {
  return ({ startTs, errors }: Rejected, scene: Scene): EventLine => {
    const why = errors.map((error) => txnErrorWords(scene.world, error)).join('; ');
    const whose = txnName(scene.world, startTs);
    return answered(scene, 'refused', `rejected the ${what} of ${whose}: ${why}`);
  };
}

/** A read of the newest value and a collection of garbage have no transaction. */
const whoMet = ({ world, node }: Pick<Scene, 'world' | 'node'>, startTs: number): string =>
  startTs === 0 ? nodeName(node) : txnName(world, startTs);

function settledWords(
  { world, node }: Pick<Scene, 'world' | 'node'>,
  event: Extract<LoomEvent, { type: 'client/lock-settled' }>,
): string {
  const me = whoMet({ world, node }, event.startTs);
  const other = txnName(world, event.lockTs);
  const lock = `${other}'s lock on ${shown(event.key)}`;
  switch (event.status) {
    case 'committed':
      return `${me} resolved ${lock}: ${other} committed at timestamp ${tsWord(world, event.commitTs ?? 0)}`;
    case 'rolled-back':
      return `${me} resolved ${lock}: ${other} is rolled back`;
    case 'pushed':
      return `${other} is undecided, and can now only commit after timestamp ${tsWord(world, event.startTs)}`;
    case 'unlocked':
      return `${me} removed ${lock}: it expired`;
    case 'alive':
      return `${other} is still running, so ${me} has to wait for ${lock}`;
  }
}
