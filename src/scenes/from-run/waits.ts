// Builds the conditions and durations that a generated lesson waits for. No condition names a key or operation id, so
// they keep working after the author edits or deletes a step.
// Untranslated file: it writes conditions.

import { isQuiet } from '../../lab/conditions/vocabulary.ts';
import { printDuration } from '../../lab/syntax/print-duration.ts';
import { durationOf } from '../../lab/syntax/read-duration.ts';
import type { World } from '../../projections/state/world.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import {
  hasLoad,
  candidatesOf,
  leaderOf,
  replicasOf,
  storesOf,
} from '../../projections/topics/cluster/selectors.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import { SECOND, type Micros } from '../../tikv/ids.ts';
import { LONGEST_WAIT } from '../scene-format.ts';

/**
 * Returns the conditions that hold now, simplest first. Under load, conditions about requests change constantly, so
 * they are skipped.
 */
export const conditionsMet = (world: World): string[] => [
  ...(hasLoad(world) ? [] : aboutRequests(world)),
  ...aboutRegions(world),
  ...aboutNodes(world),
];

function* aboutRequests(world: World): Generator<string> {
  for (const { node, open, ended } of Object.values(world.clients)) {
    const last = open.length === 0 ? ended.at(-1) : undefined;
    if (world.nodes[node]?.status !== 'up') yield `!client('${node}').up`;
    if (last?.outcome?.status === 'ok') yield `client('${node}').last.ok`;
    if (last !== undefined) yield `client('${node}').last.ended`;
    if (open.at(-1)?.waiting) yield `client('${node}').last.waiting`;
  }
  const locks = heldLocks(world);
  yield `locks().length == ${locks.length}`;
  if (locks.some(({ isExpired }) => isExpired)) yield 'locks().some(l => l.expired)';
  if (locks.length > 1 && locks.every(({ isExpired }) => isExpired))
    yield 'locks().every(l => l.expired)';
  for (const [name, txn] of new Map(world.transactions.list.map((each) => [each.name, each]))) {
    if (!/^[A-Z]\w*$/.test(name)) continue;
    if (txn.committedAt !== null) yield `txn('${name}').committed`;
    if (txn.waits !== null) yield `txn('${name}').waits != null`;
    if (txn.endedAt !== null) yield `txn('${name}').ended`;
    if (txn.primary !== null) yield `txn('${name}').primary != null`;
  }
}

function* aboutRegions(world: World): Generator<string> {
  const ids = Object.keys(world.regions).map(Number);
  yield `regions().length == ${ids.length}`;
  if (ids.length > 1 && ids.every((id) => leaderOf(world, id) !== null))
    yield 'regions().every(r => r.leader != null)';
  for (const id of ids) {
    const leader = leaderOf(world, id)?.store;
    yield `leader('r${id}') ${leader === undefined ? '==' : '!='} null`;
    if (leader !== undefined) yield `leader('r${id}') == '${leader}'`;
    if (candidatesOf(world, id).length > 0) yield `region('r${id}').candidates.length > 0`;
  }
  if (!hasLoad(world) && isQuiet(world)) yield 'quiet()';
  yield `operators().length ${Object.keys(world.pd.operators).length === 0 ? '==' : '>'} 0`;
}

function* aboutNodes(world: World): Generator<string> {
  const member = pdLeader(world);
  yield `pdLeader() ${member === null ? '==' : '!='} null`;
  if (member !== null) yield `pdLeader() == '${member}'`;
  for (const { node, state } of Object.values(world.pd.stores))
    yield `store('${node}').pd == '${state}'`;
  for (const store of storesOf(world))
    yield `store('${store}').regions.length == ${Object.keys(world.replicas[store] ?? {}).length}`;
  for (const { region } of Object.values(world.regions)) {
    const { id, peers } = region;
    for (const { storeId, role } of peers)
      if (role !== 'Learner') yield `region('r${id}').voters.includes('s${storeId}')`;
    for (const { store, role, leader, applied } of replicasOf(world, id)) {
      const peer = `peer('${store}', 'r${id}')`;
      yield `${peer}.role == '${role}'`;
      if (leader !== null) yield `${peer}.leader != null`;
      if (!hasLoad(world) && applied === world.regions[id]?.applied)
        yield `${peer}.applied == region('r${id}').applied`;
    }
  }
}

/** Returns a condition, or two joined by `&&`, that is true now for the first time. Returns null if there is none. */
export function firstMet(
  now: ReadonlySet<string>,
  earlier: readonly ReadonlySet<string>[],
): string | null {
  const changed = [...now].filter((condition) => earlier.some((met) => !met.has(condition)));
  const single = changed.find((condition) => earlier.every((met) => !met.has(condition)));
  if (single !== undefined) return single;
  for (const [i, second] of changed.entries()) {
    const first = changed
      .slice(0, i)
      .find((each) => earlier.every((met) => !met.has(each) || !met.has(second)));
    if (first !== undefined) return `${first} && ${second}`;
  }
  return null;
}

/** Returns the setup line equivalent to a step's `until` and `within`. */
export const waitLine = (until: string, within: string): string =>
  durationOf(until) === null ? `wait until ${until} within ${within}` : `wait ${until}`;

/** Returns the unit that a duration of this length is rounded to. */
export function roundingUnit(time: Micros): Micros {
  if (time < SECOND / 5) return SECOND / 100;
  return time < 2 * SECOND ? SECOND / 10 : SECOND;
}

/** Formats a rounded duration, such as `40ms`, `1.5s` or `12s`. */
export function roundDuration(time: Micros, round: (units: number) => number = Math.round): string {
  const unit = roundingUnit(time);
  return printDuration(Math.min(LONGEST_WAIT, Math.max(1, round(time / unit)) * unit));
}
