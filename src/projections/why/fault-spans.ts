// How long the cause of a wait lasted, for the row above a time bar.

import { t } from '../../language/translate.ts';
import type { Command } from '../../sim/command.ts';

import type { NodeId } from '../../tikv/ids.ts';
import { duration, nameIn, nodeName, shown } from '../state/format.ts';
import { txnLabel } from '../transactions/txn-words.ts';
import type { Cause } from './cause.ts';
import type { Delay } from './delays.ts';
import type { LeaderGap } from './leader-gaps.ts';
import { during, last, withId, type Asked, type RecordOf } from '../journal/search.ts';
import { commandOf, isFault, nodesNamed } from './suspects.ts';
import { lengthOf } from './time-bar.ts';
import type { CauseSpan } from './time-parts.ts';

export function gapSpan(gap: LeaderGap, root: Cause | null): CauseSpan {
  const { from, to, kind, next } = gap;
  const time = duration(lengthOf(gap));
  return {
    from,
    to,
    label:
      kind === 'vacant'
        ? t('no leader for {time}', { time })
        : t('no working leader for {time}', { time }),
    after: next && nodeName(next.id.node),
    isFault: root !== null && root.record.at === from && isFault(commandOf(root)),
  };
}

/** From the moment the lock was taken until the wait for it ended. */
export function lockSpan(asked: Asked, { causes: [locked], to }: Delay): CauseSpan | null {
  const event = locked?.record.event;
  if (locked === undefined || event === undefined || !('lockTs' in event && 'key' in event))
    return null;
  const { key, lockTs } = event;
  const taken = last(
    asked,
    'mvcc/lock-written',
    locked.record,
    (each) => each.event.key === key && each.event.startTs === lockTs,
  );
  const label = t('{key} locked by {txn}', { key: shown(key), txn: txnLabel(asked.world, lockTs) });
  return { from: taken?.at ?? locked.record.at, to, label, after: null, isFault: false };
}

/** Null for a command that does not last. */
export function faultSpan(asked: Asked, fault: Cause): CauseSpan | null {
  const command = commandOf(fault);
  const [node] = nodesNamed(command);
  const label = command && stateWords(command, node === undefined ? '' : nameIn(asked.world, node));
  if (command === null || label === null) return null;
  const to = repairOf(asked, fault)?.at ?? asked.world.at;
  return { from: fault.record.at, to, label, after: null, isFault: true };
}

function stateWords(command: Command, node: string): string | null {
  switch (command.type) {
    case 'kill':
    case 'destroy':
      return t('{node} down', { node });
    case 'pause':
      return t('{node} paused', { node });
    case 'isolate':
      return t('{node} cut off', { node });
    case 'partition':
      return t('network partitioned');
    case 'cut':
      return t('link cut');
    case 'lag':
      return t('{node}’s links slow', { node });
    case 'latency':
      return t('link slow');
    case 'loss':
    case 'link':
      return t('link impaired');
    case 'hold':
    case 'hold-kind':
      return t('messages held');
    case 'disk':
      return t(
        '{fault, select, slow {{node}’s disk slow} stuck {{node}’s disk hangs} lying {{node}’s disk lies} other {{node}’s disk full}}',
        { fault: command.fault.type, node },
      );
    default:
      return null;
  }
}

/** The command that ended a fault, if one has. */
export function repairOf(asked: Asked, fault: Cause): RecordOf<'command/given'> | null {
  const command = commandOf(fault);
  if (command === null) return null;
  const since = { from: fault.record.at, to: asked.world.at };
  if (['isolate', 'partition', 'cut'].includes(command.type)) {
    const nodes = nodesNamed(command);
    const [healed] = during(asked, 'network/healed', since, (each) => isMended(each, fault, nodes));
    return healed === undefined ? null : withId(asked, 'command/given', healed, healed.cause);
  }
  const isRepair = ({ n, event }: RecordOf<'command/given'>): boolean =>
    n > fault.record.n && ends(command, event.command);
  return during(asked, 'command/given', since, isRepair)[0] ?? null;
}

const isMended = (
  { n, event }: { n: number; event: { from: NodeId; to: NodeId } },
  fault: Cause,
  nodes: readonly NodeId[],
): boolean =>
  n > fault.record.n &&
  (commandOf(fault)?.type === 'cut'
    ? event.from === nodes[0] && event.to === nodes[1]
    : nodes.includes(event.from) !== nodes.includes(event.to));

const ENDED_BY: Readonly<Partial<Record<Command['type'], readonly Command['type'][]>>> = {
  kill: ['restart'],
  pause: ['resume', 'kill', 'destroy'],
  disk: ['disk'],
  lag: ['lag', 'link', 'latency'],
  latency: ['latency', 'link'],
  loss: ['loss', 'link'],
  link: ['link', 'latency', 'loss'],
  hold: ['release', 'deliver'],
  'hold-kind': ['release-kind'],
};

function ends(fault: Command, later: Command): boolean {
  if (ENDED_BY[fault.type]?.includes(later.type) !== true) return false;
  const named = nodesNamed(later);
  return named.length === 0 || nodesNamed(fault).every((node) => named.includes(node));
}
