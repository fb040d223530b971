// The command behind each part of PD's configuration. Only a command that PD carried out counts, and only one that names the
// store, scheduler or rules in question.

import { sameId } from '../../sim/record-id.ts';
import type { SettingName } from '../../tikv/config.ts';
import { storeNode, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand, SchedulerCommand } from '../../tikv/pd/command.ts';
import { schedulerNamed } from '../../tikv/pd/schedulers.ts';
import { during, last, lastCommand, type Asked, type Limit } from '../journal/search.ts';
import type { Cause } from './cause.ts';
import { commandCause } from './obstacles.ts';

function carriedOut(asked: Asked, limit: Limit, test: (request: PdCommand) => boolean): Cause[] {
  const given = last(asked, 'command/given', limit, ({ id, at, event: { command } }) => {
    if (command.type !== 'pd' || !test(command.request)) return false;
    const refusals = during(asked, 'pd/command-refused', { from: at, to: at }, () => true);
    return !refusals.some(({ cause }) => cause !== null && sameId(cause, id));
  });
  return commandCause(given);
}

export const whySet = (asked: Asked, limit: Limit, name: SettingName): Cause[] =>
  commandCause(
    lastCommand(asked, limit, (each) => each.type === 'config-set' && each.name === name),
  );

export const whyDeleted = (asked: Asked, limit: Limit, store: StoreId): Cause[] =>
  carriedOut(asked, limit, (each) => each.type === 'delete-store' && each.store === store);

export const whyIsolated = (asked: Asked, limit: Limit): Cause[] =>
  carriedOut(asked, limit, ({ type }) => type === 'isolation-level');

export const whyRuled = (asked: Asked, limit: Limit, group: string): Cause[] =>
  carriedOut(asked, limit, (each) => each.type === 'set-rules' && each.group === group);

export const whyPinned = (asked: Asked, limit: Limit, id: string): Cause[] =>
  carriedOut(asked, limit, (each) => each.type === 'pin-regions' && each.id === id);

export const whyLimited = (asked: Asked, limit: Limit, store: StoreId, kind: string): Cause[] =>
  carriedOut(
    asked,
    limit,
    (each) =>
      each.type === 'store-limit' &&
      (each.store ?? store) === store &&
      (each.limit ?? kind) === kind,
  );

/** `store` is for the schedulers that run for single stores. */
export const whyScheduler = (
  asked: Asked,
  limit: Limit,
  {
    type,
    name,
    store = null,
  }: Pick<SchedulerCommand, 'type' | 'name'> & { store?: StoreId | null },
): Cause[] =>
  carriedOut(
    asked,
    limit,
    (each) =>
      each.type === type &&
      schedulerNamed(each.name) === name &&
      (store === null || ('store' in each && each.store === store)),
  );

/** A store has its labels from the last command that set them, or else from its start. */
export function whyLabeled(asked: Asked, limit: Limit, store: StoreId): Cause[] {
  const set = carriedOut(
    asked,
    limit,
    (each) => each.type === 'label-store' && each.store === store,
  );
  if (set.length > 0) return set;
  const node = storeNode(store);
  return commandCause(
    lastCommand(
      asked,
      limit,
      (each) => each.type === 'join' && each.node === node && each.labels.length > 0,
    ),
  );
}
