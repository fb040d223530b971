// Defines the actions on a key. Each respects whether the key is raw or transactional, and never creates the other kind.

import { paragraph, t } from '../../../language/translate.ts';
import { printCommandIn } from '../../../lab/commands/print-command.ts';
import { kindOfKey } from '../../../projections/explanations/actions/key-kinds.ts';
import { isInTransaction } from '../../../projections/explanations/actions/obstacles.ts';
import { valueIn } from '../../../projections/topics/clients/other-key-space.ts';
import { mapRegions, regionAt } from '../../../projections/topics/cluster/region-map.ts';
import { isListComplete, keysIn } from '../../../projections/pictures/cluster/replica-keys.ts';
import { listed, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { versionsOfKey } from '../../../projections/topics/transactions/key-lookup.ts';
import type { Command } from '../../../sim/command.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { showRead } from '../show-read.ts';
import { setViewer, useViewer, type KeyEntity } from '../../state/selection/viewer-store.ts';
import { PINS_MAX, withoutPin, withPins } from '../../state/view/pins.ts';
import {
  accountNames,
  clientToAsk,
  ifNoAccount,
  ifNoFreeClient,
  noClient,
} from '../key-requests.ts';
import { openForm } from '../apply-tool.ts';
import { inMore, type Action, type ActionDefs, type ActionDef } from './action.ts';
import { lookAtRows } from '../open-inside.ts';
import { ON_BAR, section, whyActions } from './entity-action.ts';
import { entityName } from './entity-name.ts';
import { tryEntry } from './try-actions.ts';
import { nextClient } from '../../../sim/commands/nodes.ts';
import { actAll } from '../tools.ts';

export function keyActions(world: World, entity: KeyEntity): Action[] {
  const { key, space } = entity;
  const name = shown(key);
  const { pinned } = useViewer.getState();
  const ifUnwritten =
    versionsOfKey(world, key) === null
      ? t('No transaction has written {name}.', { name })
      : undefined;
  const ifFull =
    pinned.length >= PINS_MAX
      ? t('{count} keys are pinned already.', { count: PINS_MAX })
      : ifUnwritten;
  const pin: ActionDef = pinned.includes(key)
    ? {
        label: t('Unpin'),
        title: t('Unpin {name}', { name }),
        icon: 'close',
        run: () => setViewer(withoutPin(key)),
      }
    : {
        label: t('Pin it in the picture'),
        title: t('Pin {name} in the picture', { name }),
        icon: 'target',
        hint: t('Pinned keys stay in sight, and their numbers are added up as accounts.'),
        unavailable: ifFull,
        run: () => setViewer(withPins(key)),
      };
  return [
    ...section(entity, ON_BAR, {
      ...writeAndRead(world, entity),
      move: moveEntry(world, entity),
      'split-here': splitEntry(world, entity),
    }),
    ...whyActions(entity, entityName(world, entity)),
    ...section(entity, inMore(t('Show')), {
      versions: {
        label: t('Versions'),
        title: t('Versions of {key}', { key: name }),
        icon: 'versions',
        hint: t('Shows what {name} held at each timestamp.', { name }),
        unavailable:
          space === 'raw'
            ? t('{name} is a raw key, so it has no versions.', { name })
            : ifUnwritten,
        run: () => showRead({ key }),
      },
      inside: {
        label: t('Look inside'),
        title: t('Look at the rows of {name} inside a store', { name }),
        icon: 'disk',
        run: () => lookAtRows(entity),
      },
    }),
    ...staleReadActions(world, entity),
    ...section(entity, inMore(t('Show')), { pin: space === 'raw' ? null : pin }),
  ];
}

function writeAndRead(world: World, { key, space }: KeyEntity): ActionDefs {
  const name = shown(key);
  const client = clientToAsk(world);
  const write = { label: t('Write'), title: t('Write {name}…', { name }), icon: 'send' } as const;
  const read = { label: t('Read'), title: t('Read {name}', { name }), icon: 'search' } as const;
  const isRaw = space === 'raw';
  const unavailable = isRaw ? ifNoFreeClient(world) : undefined;
  // A lesson from before plain transactional requests expects a `read`.
  const isPlain = isRaw || !world.dialect.convertsSamples;
  const request: ClientRequest = isPlain
    ? { type: 'get', key, ...(!isRaw && { space: 'txn' }) }
    : { type: 'read', keys: [key], at: null };
  if (client === undefined)
    return {
      write: { ...write, unavailable: noClient() },
      read: { ...read, ...byNewReader(world, request) },
    };
  const command: Command = { type: 'request', client, request };
  return {
    write: {
      ...write,
      unavailable,
      hint:
        isPlain && !isInTransaction(world, client)
          ? t('Choose a value, and {client} writes it as one log entry.', { client })
          : t('Choose a value, and {client} writes it in a transaction.', { client }),
      verbs: ['put'],
      run({ source }) {
        const value = valueIn(source.world, space ?? 'txn', key) ?? '';
        openForm(client, 'put', { isRaw, key, value });
      },
    },
    read: {
      ...read,
      unavailable,
      hint: isInTransaction(world, client)
        ? t('{client} reads {name} in its open transaction.', { client, name })
        : t('{client} asks for the newest value of {name}.', { client, name }),
      commands: [command],
      line: printCommandIn(world, command),
    },
  };
}

/**
 * Reads the key when no client is running. It adds a client rather than restarting one if it can, because the user may
 * want the read to hit a dead client's locks.
 */
function byNewReader({ clients }: World, request: ClientRequest): Pick<ActionDef, 'run' | 'verbs'> {
  const added = nextClient(Object.keys(clients));
  const client = added ?? 'c1';
  const start: Command =
    added === null ? { type: 'restart', node: client } : { type: 'join', node: client, labels: [] };
  return {
    verbs: [start.type, request.type],
    run: ({ session }) => void actAll(session, [{ type: 'request', client, request }], [start]),
  };
}

export function staleReadActions(world: World, entity: KeyEntity): Action[] {
  const { key, space } = entity;
  const client = clientToAsk(world);
  if (client === undefined || (space === 'raw' && !world.samples.raw.includes(key))) return [];
  const name = shown(key);
  const entry = (isBound: boolean, label: string, title: string): ActionDef => {
    const read = { type: 'stale', store: null, agoMs: 3000, isBound } as const;
    const request = { type: 'read', keys: [key], at: null, read } as const;
    const hint = paragraph([
      t('{client} asks the nearest replica to answer alone.', { client }),
      world.settings['resolved-ts.enable'] ? null : t('First switches stale reads on.'),
    ]);
    const action = tryEntry(world, { type: 'request', client, request });
    return { ...action, label, title, hint, icon: 'clock' };
  };
  const under = [t('Other stale reads')];
  return section(entity, inMore(t('Stale read')), {
    'read-stale': entry(
      false,
      t('Read as of 3\u00a0s ago'),
      t('Stale read of {name}, as of 3\u00a0s ago', { name }),
    ),
    'read-max-stale': {
      under,
      ...entry(
        true,
        t('Read as fresh as the nearest replica can'),
        t('Stale read of {name}, as fresh as the nearest replica can', { name }),
      ),
    },
    'read-stale-form': {
      under,
      label: t('Choose the age, client and store…'),
      title: t('Stale read of {name}…', { name }),
      verbs: ['read'],
      icon: 'filter',
      run() {
        const value = valueIn(world, space ?? 'txn', key) ?? '';
        // Untranslated: it is a console command.
        openForm(client, 'read --stale', { key, value, isRaw: false });
      },
    },
  });
}

/** Defines the “Move money” action, which suggests the next account in key order as the recipient. */
function moveEntry(world: World, entity: KeyEntity): ActionDef {
  const from = entity.key;
  const name = shown(from);
  const others = accountNames(world).filter((key) => key !== from);
  const to = others.find((key) => key > from) ?? others[0];
  const obstacle = ifNoAccount(world, entity) ?? ifNoFreeClient(world);
  const entry = {
    label: t('Move money'),
    title: t('Move money from {name}…', { name }),
    verbs: ['move'],
    icon: 'twin',
    unavailable: obstacle,
  } as const;
  if (to === undefined)
    return {
      ...entry,
      unavailable: obstacle ?? t('No other transactional key holds a whole number.'),
    };
  return {
    ...entry,
    hint: t('One transaction moves an amount from {name} to {to}, or to a key that you choose.', {
      name,
      to: shown(to),
    }),
    run: () => setViewer({ draft: { from, to, asks: true } }),
  };
}

const KEYS_NAMED = 3;

function splitEntry(world: World, entity: KeyEntity): ActionDef {
  const { key } = entity;
  const space = entity.space ?? 'txn';
  const name = shown(key);
  const bound = boundOf(space, key);
  const id = regionAt(mapRegions(world), bound);
  const region = id === null ? undefined : world.regions[id]?.region;
  const entry = {
    label: t('Split here'),
    title: t('Split the Region at {name}', { name }),
    icon: 'cut',
  } as const;
  if (region === undefined)
    return { ...entry, unavailable: t('No Region holds {name} right now.', { name }) };
  const before = keysIn(world, region).filter((each) => each.bound < bound);
  const isKnown = isListComplete(world, region);
  if (region.startKey === bound || (isKnown && before.length === 0))
    return { ...entry, unavailable: t('{name} is already the first key of its Region.', { name }) };
  // List the keys only if all are of the same kind, because a raw and a transactional key can share a name.
  const areNamed =
    isKnown && before.length <= KEYS_NAMED && before.every((each) => each.space === space);
  const keys = areNamed ? before.map((each) => shown(each.key)) : [];
  const request = {
    type: 'split-region',
    region: null,
    policy: 'usekey',
    keys: [key],
    space,
  } as const;
  // If a raw key shares a transactional key's name, ask PD directly, because `try` would pick the transactional one.
  const isRawDuplicate = space === 'raw' && kindOfKey(world, key) === 'txn';
  return {
    ...entry,
    ...(isRawDuplicate
      ? { commands: [{ type: 'pd', request }] }
      : tryEntry(world, { type: 'split', key })),
    hint: paragraph([splitWords(keys, name), t('No data moves.')]),
    hasPreview: true,
  };
}

function splitWords(keys: readonly string[], name: string): string {
  if (keys.length === 0) return t('The keys before {name} get a Region of their own.', { name });
  return keys.length === 1
    ? t('{key} gets a Region of its own.', { key: listed(keys) })
    : t('{keys} get a Region of their own.', { keys: listed(keys) });
}
