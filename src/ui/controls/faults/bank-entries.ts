// What the menus of keys and clients offer because of the bank. (ui/controls/faults/menu-model.ts has all else.)

import type { Bytes } from '../../../base/bytes.ts';
import { isAlive, nextTransaction } from '../../../projections/cluster/questions.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { MenuEntry, MenuModel } from '../../actions/menu-entry.ts';
import { pinsNow } from '../../world/use-view.ts';
import { useViewer } from '../../viewer/viewer-store.ts';
import { AMOUNT, bankModel } from '../../world/bank-model.ts';
import { PINS_MAX, withoutPin, withPins } from '../../world/pins.ts';

/** Of a transactional key, wherever it is shown. */
export function keyMenu(world: World, key: Bytes): MenuModel {
  const { pinned } = useViewer.getState();
  const isPinned = pinned.includes(key);
  const reader = Object.keys(world.clients).find((client) => isAlive(world, client)) ?? 'c1';
  const split = { type: 'split-region', region: null, policy: 'usekey', keys: [key] } as const;
  return {
    title: `Key ${shown(key)}`,
    groups: [
      [
        {
          word: `Read it with ${reader}`,
          icon: 'send',
          commands: [
            { type: 'request', client: reader, request: { type: 'read', keys: [key], at: null } },
          ],
        },
        { word: 'Read it at any time', icon: 'clock', commands: [], shows: { view: 'chronicle' } },
        {
          word: 'Show its versions',
          icon: 'list',
          commands: [],
          shows: { selection: { type: 'key', key }, panelOpen: true },
        },
      ],
      [
        {
          word: 'Split the Region here',
          icon: 'cut',
          commands: [{ type: 'pd', request: { ...split, space: 'txn' } }],
        },
        isPinned
          ? { word: 'Unpin', icon: 'close', commands: [], shows: withoutPin(key) }
          : {
              word: 'Pin to the stage',
              icon: 'target',
              commands: [],
              shows: withPins(key),
              why: pinned.length >= PINS_MAX ? `${PINS_MAX} keys are pinned already` : null,
            },
      ],
    ],
  };
}

/** Of a client in front of accounts: first in its menu. */
export function tellerEntries(world: World, client: NodeId): MenuEntry[] {
  const pinned = pinsNow();
  if (pinned.length < 2) return [];
  const teller = bankModel(world, world.at, pinned, true).tellers.find(
    (each) => each.client === client,
  );
  if (teller === undefined || teller.move === null) return [];
  const { from, to } = teller.move;
  const request = { type: 'move', amount: AMOUNT, from, to, name: nextTransaction(world) } as const;
  const why = teller.dead ? `${client} is dead` : teller.busy ? `${client} is busy` : null;
  return [
    {
      word: `Move ${AMOUNT} from ${shown(from)} to ${shown(to)}`,
      icon: 'twin',
      key: 'M',
      commands: [{ type: 'request', client, request }],
      why,
    },
    {
      word: 'Kill at a step of a transfer',
      icon: 'kill',
      commands: [],
      shows: { selection: { type: 'dying', client }, panelOpen: true },
    },
  ];
}
