// Records the user's recent commands, and tracks each write among them until it reaches the disks.

import { isUnseen, type Mark } from '../../sim/mark.ts';
import type { EventOfType } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { CpuEvent } from '../../tikv/cpu/event.ts';
import { votingReplicas } from '../topics/cluster/questions.ts';
import { own, type Own } from '../state/copy-on-write.ts';
import { DEEDS_KEPT, type Deed } from '../state/deeds.ts';
import { entryAt } from '../state/log-window.ts';
import type { World } from '../state/world.ts';
import { isSetupOp, SETUP_OPS_KEPT } from '../state/samples.ts';
import { CALLS_KEPT } from '../state/clients.ts';

export function foldDeed(world: Own<World>, deed: Omit<Deed, 'action'>, mark?: Mark): void {
  const { actions, list } = world.deeds;
  const action = mark?.continues ? actions : actions + 1;
  const isHidden = isUnseen({ mark }) || deed.command.type === 'upgrade';
  const step = mark?.step && { step: mark.step };
  world.deeds = {
    actions: action,
    list: isHidden ? list : [...list, { ...deed, action, ...step }].slice(-DEEDS_KEPT),
  };
}

function amend(world: Own<World>, deed: Deed, news: Partial<Deed>): void {
  const { actions, list } = world.deeds;
  world.deeds = { actions, list: list.with(list.indexOf(deed), { ...deed, ...news }) };
}

export function foldProposed(
  world: Own<World>,
  { client, request, region, index, term }: EventOfType<'raftstore/proposed'>,
): void {
  const asked = world.clients[client]?.open.find(({ calls }) => calls.includes(request));
  if (asked !== undefined && isSetupOp(world, asked.op)) {
    const samples = own(world, world, 'samples');
    samples.setupEntries = [...samples.setupEntries, { region, index, term }].slice(
      -SETUP_OPS_KEPT,
    );
  }
  const deed = world.deeds.list.find(({ op }) => op === asked?.op);
  if (deed === undefined) return;
  const earlier = [deed.earlier ?? [], deed.entry ?? []].flat().slice(-CALLS_KEPT);
  amend(world, deed, { entry: { region, index, term }, earlier });
}

export function foldQueued(world: Own<World>, event: CpuEvent): void {
  if (event.type === 'cpu/copied') return;
  const { type, client, request } = event;
  const asked = world.clients[client]?.open.find(
    ({ op, calls }) => !isLoadOp(op) && calls.at(-1) === request,
  );
  const deed = asked && world.deeds.list.find(({ op }) => op === asked.op);
  if (deed) amend(world, deed, { queuedCall: type === 'cpu/queued' ? request : null });
}

export function foldSaved(world: Own<World>, op: number): void {
  const deed = world.deeds.list.find((each) => each.op === op);
  if (deed?.entry === undefined) return;
  const { region, index, term } = deed.entry;
  const savedBy = votingReplicas(world, region)
    .filter(({ persistedIndex }) => persistedIndex >= index)
    .filter(({ log }) => (entryAt(log, index)?.term ?? term) === term)
    .map(({ store }) => store);
  amend(world, deed, { savedBy });
}
