// Implements `in-order` scripts, in which each line waits for the previous one to take effect. This file decides what to
// wait for, and the caller is responsible for advancing time.

import { paragraph, t } from '../../language/translate.ts';
import { unsettledWords } from '../../projections/explanations/narrator/unsettled.ts';
import { duration } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { clientStatus, isSettled } from '../../projections/topics/clients/client-status.ts';
import { openOperations } from '../../projections/topics/cluster/selectors.ts';
import type { Command } from '../../sim/command.ts';
import { isPlain } from '../../tikv/client/request.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { txnOf } from '../../projections/topics/transactions/transaction.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { WITHIN } from '../conditions/goal.ts';
import { readLine, type LineRead } from '../console/console.ts';
import type { LabCore } from '../core/lab-core.ts';
import { ClusterEffect, hasPdHeardLeaders } from './cluster-effect.ts';

/** Advances time until `isDone` holds. Resolves to false if `WITHIN` elapses first. */
type WaitFor = (isDone: () => boolean) => Promise<boolean>;

const CLIENT_COMMANDS: readonly Command['type'][] = [
  'request',
  'continue-commit',
  'kill-at',
  'outside',
];

export const openOps = (world: World): number[] => openOperations(world).map(({ op }) => op);

/** The moment just before a line runs. */
export interface LineStart {
  readonly at: Micros;
  /** How many commands had been issued. */
  readonly commands: number;
  /** Whether the line ends in `&`. */
  readonly isBackground: boolean;
}

/** Returns null if the line has no effect to wait for. */
export function lineStart(lab: LabCore, line: string): LineStart | null {
  const read = readLine(line, lab.names());
  if (!read.ok || !['command', 'try', 'undo'].includes(read.action.type)) return null;
  const { now, commands } = lab.conductor;
  return { at: now, commands: commands.length, isBackground: read.background };
}

/** Returns the condition that the line which has just run has taken effect. */
export function effectWait(
  { world, conductor }: LabCore,
  start: LineStart,
  background: ReadonlySet<number>,
): () => boolean {
  const commands = conductor.commands.slice(start.commands).map(({ command }) => command);
  const effect = new ClusterEffect(world, commands, start.at);
  const isForClients = commands.every(({ type }) => CLIENT_COMMANDS.includes(type));
  return () => (isForClients || effect.isOver()) && isSettled(world, background);
}

/** Whether the client waits for the lock of a transaction that has ended without releasing it, so that only time helps. */
export function awaitsExpiry(world: World, client: NodeId): boolean {
  const status = clientStatus(world, client);
  return status.type === 'blocked' && txnOf(world, status.lockTs)?.endedAt !== null;
}

/**
 * Returns the condition that a line may begin. A script goes on when a request is blocked by a lock, because a later
 * line may release it. But a request must not overtake one that only waits for a dead client's lock to expire. Nor may
 * it overtake its own client's plain request, behind which nothing queues. A command for PD waits until PD knows the
 * Regions' leaders, or PD would refuse it.
 */
export function clientWait(
  world: World,
  read: LineRead,
  isAwaited: (op: number) => boolean,
): () => boolean {
  const command = read.ok && read.action.type === 'command' ? read.action.command : null;
  if (command?.type === 'pd') return () => hasPdHeardLeaders(world);
  if (command?.type !== 'request') return () => true;
  const isBlocked = (client: NodeId): boolean => clientStatus(world, client).type === 'blocked';
  const ahead = openOperations(world).filter(
    ({ op, client, request }) =>
      isAwaited(op) &&
      (awaitsExpiry(world, client) ||
        (client === command.client && isPlain(request) && isBlocked(client))),
  );
  const hasEnded = ({ op, client, request }: Operation): boolean =>
    !openOps(world).includes(op) ||
    // Once the lock has expired, a living transaction may take the key first. Only a later line can end that wait.
    (isBlocked(client) &&
      !awaitsExpiry(world, client) &&
      !(client === command.client && isPlain(request)));
  return () => ahead.every(hasEnded);
}

export class InOrder {
  readonly #waitFor: WaitFor;
  /** Operations from lines that ended in `&` or timed out. Later lines do not wait for them. */
  readonly #background = new Set<number>();

  constructor(waitFor: WaitFor) {
    this.#waitFor = waitFor;
  }

  /** Waits for startup. If the cluster cannot start, the first line that needs it reports the error. */
  async ready({ world }: LabCore): Promise<void> {
    const start = new ClusterEffect(world, [], 0);
    await this.#waitFor(() => start.isOver());
  }

  /** Call this before a line runs. The function that it returns waits for the effect, and gives a warning on timeout. */
  follow(lab: LabCore, line: string): () => Promise<string | null> {
    const { world, conductor } = lab;
    const start = lineStart(lab, line);
    const earlier = new Set(openOps(world));
    return async () => {
      // Forget the background operations after a history switch, because operation numbers differ between histories.
      if (lab.conductor !== conductor) this.#background.clear();
      if (start === null) return null;
      if (start.isBackground) {
        for (const op of openOps(world)) if (!earlier.has(op)) this.#background.add(op);
        return null;
      }
      return this.#awaitEffect(world, effectWait(lab, start, this.#background));
    };
  }

  async #awaitEffect(world: World, isDone: () => boolean): Promise<string | null> {
    if (await this.#waitFor(isDone)) return null;
    for (const op of openOps(world)) this.#background.add(op);
    return paragraph([
      t('This line did not take effect within {time}, so the script went on.', {
        time: duration(WITHIN),
      }),
      unsettledWords(world),
      t('To go on at once, end the line with &.'),
    ]);
  }
}
