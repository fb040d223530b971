// Implements `in-order` scripts, in which each line waits for the previous one to take effect. This file decides what to
// wait for, and the caller is responsible for advancing time.

import { paragraph, t } from '../../language/translate.ts';
import { unsettledWords } from '../../projections/explanations/narrator/unsettled.ts';
import { duration } from '../../projections/state/format.ts';
import type { World } from '../../projections/state/world.ts';
import { isSettled } from '../../projections/topics/clients/client-status.ts';
import { openOperations } from '../../projections/topics/cluster/selectors.ts';
import type { Command } from '../../sim/command.ts';
import { WITHIN } from '../conditions/goal.ts';
import { readLine } from '../console/console.ts';
import type { LabCore } from '../core/lab-core.ts';
import { ClusterEffect } from './cluster-effect.ts';

/** Advances time until `isDone` holds. Resolves to false if `WITHIN` elapses first. */
type WaitFor = (isDone: () => boolean) => Promise<boolean>;

const CLIENT_COMMANDS: readonly Command['type'][] = [
  'request',
  'continue-commit',
  'kill-at',
  'outside',
];

const openOps = (world: World): number[] => openOperations(world).map(({ op }) => op);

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
    const read = readLine(line, lab.names(), lab.edition);
    const since = conductor.now;
    const count = conductor.commands.length;
    const earlier = new Set(openOps(world));
    return async () => {
      // Forget the background operations after a history switch, because operation numbers differ between histories.
      if (lab.conductor !== conductor) this.#background.clear();
      if (!read.ok || !['command', 'try', 'undo'].includes(read.action.type)) return null;
      if (read.background) {
        for (const op of openOps(world)) if (!earlier.has(op)) this.#background.add(op);
        return null;
      }
      const commands = conductor.commands.slice(count).map(({ command }) => command);
      return this.#awaitEffect(world, commands, new ClusterEffect(world, commands, since));
    };
  }

  async #awaitEffect(
    world: World,
    commands: readonly Command[],
    effect: ClusterEffect,
  ): Promise<string | null> {
    const isForClients = commands.every(({ type }) => CLIENT_COMMANDS.includes(type));
    const isDone = (): boolean =>
      (isForClients || effect.isOver()) && isSettled(world, this.#background);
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
