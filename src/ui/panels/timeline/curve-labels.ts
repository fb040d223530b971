// The labels above the curves. A change of traffic says only what changed, and stores that join together share a label. Pure.

import { t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Command } from '../../../sim/command.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { CommandModel } from './timeline-model.ts';
import { SECOND } from '../../../tikv/ids.ts';

export function curveLabels(
  { timeline }: World,
  commands: readonly CommandModel[],
): CommandModel[] {
  const { faults } = timeline;
  let joinedAt = -Infinity;
  return commands.flatMap((mark) => {
    const { at, command } = mark;
    if (command.type === 'join') {
      if (at < joinedAt + SECOND) return [];
      joinedAt = at;
      const count = faults.filter(
        (each) => each.command.type === 'join' && each.at >= at && each.at < at + SECOND,
      ).length;
      return count > 1 ? { ...mark, text: t('+{count} stores', { count }) } : mark;
    }
    const load = trafficIn(command);
    if (load === null) return mark;
    const before = faults.findLast(
      (each) => each.at < at && ['load', 'load-stop'].includes(each.command.type),
    );
    return { ...mark, text: changeWords(load, trafficIn(before?.command) ?? load) };
  });
}

const trafficIn = (command?: Command): Load | null =>
  command?.type === 'load' && command.load.kind === 'traffic' ? command.load : null;

function changeWords(load: Load, before: Load): string {
  const old = trafficOptions(before);
  const { reads, keys, path } = trafficOptions(load);
  const changes = [
    reads !== old.reads &&
      t('{reads, plural, =0 {writes} =100 {reads} other {#% reads}}', { reads }),
    keys !== old.keys &&
      t('{keys, select, growing {growing keys} one {one key} other {all keys}}', { keys }),
    path !== old.path &&
      reads > 0 &&
      t('{path, select, any {follower reads} other {leader reads}}', { path }),
  ].filter((words) => words !== false);
  const hasRate = load.rate !== before.rate || changes.length === 0;
  return series(hasRate ? [t('{rate}/s', { rate: load.rate }), ...changes] : changes);
}
