// Defines the actions that change the cluster as a whole. Each issues an ordinary command, or says why it is unavailable.

import { paragraph, t } from '../../../language/translate.ts';
import { pdLeader } from '../../../projections/topics/cluster/pd-group.ts';
import { repairAll } from '../../../projections/topics/network/active-faults.ts';
import { needsPdWords } from '../../../projections/topics/pd/pd-group-words.ts';
import { untilChange } from '../../../projections/state/until-change.ts';
import type { StableWorld, World } from '../../../projections/state/world.ts';
import { nextClient } from '../../../sim/commands/nodes.ts';
import { isRequestsLoad } from '../../../tikv/client/load.ts';
import { nodeStatusOf } from '../../state/cluster/world-queries.ts';
import { freshSeed } from '../fresh-seed.ts';
import { goToBank } from '../open-bank.ts';
import { issueAll } from '../apply-tool.ts';
import { placed, type Action, type ActionDef } from './action.ts';
import { noClient } from '../key-requests.ts';
import { requestsActions, stagedActions, tryActions } from './try-actions.ts';
import { switchStaleReads } from '../../../projections/explanations/actions/offer.ts';
import { advice } from '../../../projections/topics/wording/advice.ts';

type Availability = Pick<Action, 'hint' | 'commands' | 'unavailable'>;

/** Returns the cluster-wide actions. “Open the bank” is omitted in a lesson, which is tied to its own cluster. */
export function clusterChanges(world: World, isInScene: boolean): Action[] {
  const heading = t('Change the cluster');
  const repairs = repairAll(world);
  const hasStaleReads = world.settings['resolved-ts.enable'];
  const bank: ActionDef = {
    label: t('Open the bank'),
    icon: 'twin',
    place: 'own',
    keywords: ['bank', 'transfer', 'transaction'],
    run: goToBank,
  };
  const changes = placed('cluster', 'change', {
    'add-client': { label: t('Add a client'), icon: 'add', ...addClient(world) },
    'stop-load': stopLoad(world),
    bank: isInScene ? null : bank,
    gc: { label: t('Collect old versions'), verbs: ['gc'], icon: 'trash', ...collect(world) },
    'stale-reads': {
      label: hasStaleReads ? t('Switch stale reads off') : t('Switch stale reads on'),
      icon: 'clock',
      place: hasStaleReads ? 'cluster' : 'own',
      keywords: ['resolved-ts', 'safe-ts'],
      commands: [switchStaleReads(!hasStaleReads)],
    },
    'heal-all': {
      label: t('Heal everything'),
      icon: 'heal',
      shortcut: 'Shift H',
      commands: repairs,
      unavailable: repairs.length === 0 ? t('Nothing is broken.') : undefined,
    },
    'heal-network': {
      label: t('Heal the network'),
      icon: 'heal',
      place: 'own',
      shortcut: 'H',
      commands: [{ type: 'heal', node: null }],
    },
    reseed: {
      label: t('Continue with a new seed'),
      hint: t('The past stays, and all further random draws change.'),
      icon: 'branch',
      place: 'own',
      keywords: ['reseed', 'random', 'chance'],
      verbs: ['reseed'],
      run: (live) => issueAll(live, [{ type: 'reseed', seed: freshSeed() }]),
    },
  });
  return [
    ...tryActions(world),
    ...stagedActions(world),
    ...requestsActions(world),
    ...changes.map((action) => ({ ...action, heading })),
  ];
}

/** Stops a load that was started in the console. Requests have their own control. */
function stopLoad(world: StableWorld): ActionDef | null {
  const client = Object.values(world.clients).find(
    ({ load }) => load && !isRequestsLoad(load.load),
  )?.node;
  if (client === undefined) return null;
  const entry = { label: t('Stop the load'), icon: 'pause' } as const;
  if (nodeStatusOf(world, client) === 'up')
    return { ...entry, commands: [{ type: 'load-stop', client }] };
  const paused = t('{client} is paused.', { client });
  return { ...entry, unavailable: paragraph([paused, advice('resume', t('Resume it first.'))]) };
}

const hasOldVersions = untilChange(({ transactions }) =>
  Object.values(transactions.versions).some((keys) => keys.some(({ writes }) => writes.length > 1)),
);

function collect(world: StableWorld): Availability {
  const client = Object.keys(world.clients).find((each) => nodeStatusOf(world, each) === 'up');
  if (client === undefined) return { unavailable: noClient() };
  if (pdLeader(world) === null) return { unavailable: needsPdWords(world) };
  if (!hasOldVersions(world))
    return {
      unavailable: t('No key has an old version. Transactions leave them: move some money first.'),
    };
  // If a transaction is open, omit the safe point, so that GC keeps the last 20 seconds and spares open transactions.
  const isOpen = world.transactions.list.some(
    ({ endedAt, phase }) => endedAt === null && phase !== 'abandoned',
  );
  const safePoint = isOpen ? null : world.pd.timestamp;
  return {
    hint: isOpen
      ? t('Removes old versions, except recent ones and those that an open transaction may read.')
      : t('Keeps only the newest version of each key.'),
    commands: [{ type: 'request', client, request: { type: 'gc', safePoint } }],
  };
}

function addClient({ clients }: World): Availability {
  const node = nextClient(Object.keys(clients));
  if (node === null) return { unavailable: t('The cluster has all the clients it can have.') };
  return { commands: [{ type: 'join', node, labels: [] }] };
}

const EVICTOR = 'evict-slow-store-scheduler';

/** The action that adds or removes PD's scheduler for slow stores. */
export function evictionActions({ pd }: World): Action[] {
  const isRunning = pd.schedulers.some(({ name }) => name === EVICTOR);
  const type = isRunning ? 'remove-scheduler' : 'add-scheduler';
  return placed('own', 'pd', {
    'evict-slow-stores': {
      label: isRunning ? t('Stop evicting slow stores') : t('Evict slow stores'),
      icon: 'slow',
      commands: [{ type: 'pd', request: { type, name: EVICTOR, store: null } }],
    },
  });
}
