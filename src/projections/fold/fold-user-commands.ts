// Records the user's recent commands, and tracks each write among them until it reaches the disks.

import { isUnseen, type Mark } from '../../sim/mark.ts';
import type { EventOfType } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { CpuEvent } from '../../tikv/cpu/event.ts';
import { votingReplicas } from '../topics/cluster/selectors.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import { COMMANDS_KEPT, type UserCommand } from '../state/user-commands.ts';
import { entryAt } from '../state/log-window.ts';
import type { World } from '../state/world.ts';
import { isSetupOp, SETUP_OPS_KEPT } from '../state/samples.ts';
import { CALLS_KEPT } from '../state/clients.ts';

export function foldUserCommand(
  world: Writable<World>,
  issued: Omit<UserCommand, 'action'>,
  mark?: Mark,
): void {
  const { actions, list } = world.deeds;
  const action = mark?.continues ? actions : actions + 1;
  const isHidden = isUnseen({ mark }) || issued.command.type === 'upgrade';
  const step = mark?.step && { step: mark.step };
  world.deeds = {
    actions: action,
    list: isHidden ? list : [...list, { ...issued, action, ...step }].slice(-COMMANDS_KEPT),
  };
}

function amend(world: Writable<World>, issued: UserCommand, changes: Partial<UserCommand>): void {
  const { actions, list } = world.deeds;
  world.deeds = { actions, list: list.with(list.indexOf(issued), { ...issued, ...changes }) };
}

export function foldProposed(
  world: Writable<World>,
  { client, request, region, index, term }: EventOfType<'raftstore/proposed'>,
): void {
  const clientOp = world.clients[client]?.open.find(({ calls }) => calls.includes(request));
  const entry = { region, index, term };
  if (clientOp !== undefined && isSetupOp(world, clientOp.op)) {
    const samples = own(world, world, 'samples');
    samples.setupEntries = [...samples.setupEntries, { ...entry, op: clientOp.op }].slice(
      -SETUP_OPS_KEPT,
    );
  }
  const issued = world.deeds.list.find(({ op }) => op === clientOp?.op);
  if (issued === undefined) return;
  const earlier = [issued.earlier ?? [], issued.entry ?? []].flat().slice(-CALLS_KEPT);
  amend(world, issued, { entry, earlier });
}

/** Tracks whether the call of a user's request is waiting in a store's queue. */
export function foldQueued(world: Writable<World>, event: CpuEvent): void {
  if (event.type === 'cpu/copied') return;
  const { type, client, request } = event;
  const clientOp = world.clients[client]?.open.find(
    ({ op, calls }) => !isLoadOp(op) && calls.at(-1) === request,
  );
  const issued = clientOp && world.deeds.list.find(({ op }) => op === clientOp.op);
  if (issued) amend(world, issued, { queuedCall: type === 'cpu/queued' ? request : null });
}

/** Records which voters have the operation's log entry on disk. */
export function foldSaved(world: Writable<World>, op: number): void {
  const issued = world.deeds.list.find((each) => each.op === op);
  if (issued?.entry === undefined) return;
  const { region, index, term } = issued.entry;
  const savedBy = votingReplicas(world, region)
    .filter(({ persistedIndex }) => persistedIndex >= index)
    .filter(({ log }) => (entryAt(log, index)?.term ?? term) === term)
    .map(({ store }) => store);
  amend(world, issued, { savedBy });
}
