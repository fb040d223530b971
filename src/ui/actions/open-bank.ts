// Sets up the bank demo: two clients, and two accounts with 100 each in separate Regions. If the current cluster is in
// use, the bank gets a new one. Every step is recorded as Loom's setup.
// Untranslated file: it writes console lines, and the name of a cluster, which is stored.

import { isLockedOut } from '../../browser/protocol/protocol.ts';
import { create } from 'zustand';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { hasCuts } from '../../projections/topics/cluster/reach.ts';
import {
  heldKeys,
  leaderOfKey,
  regionOfKey,
} from '../../projections/topics/transactions/key-lookup.ts';
import { storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { Bytes } from '../../base/bytes.ts';
import { chooseScreen, rememberTools } from './cluster-screen.ts';
import type { Live } from '../state/cluster/live.ts';
import { DESELECTED, setViewer, showStatus } from '../state/selection/viewer-store.ts';
import { showNotice } from '../platform/notices.ts';
import { applyBankPace } from './bank-pace.ts';
import { withPins } from '../state/view/pins.ts';
import { closeSheet } from '../state/selection/panels.ts';
import { asActor } from '../state/lesson/staged-commands.ts';
import { t } from '../../language/translate.ts';
import { returnOffer } from './return-offer.ts';
import { runSetup } from './run-setup.ts';

const ACCOUNTS: readonly [Bytes, Bytes] = ['ann', 'bob'];
const PLAN = { stores: 3, clients: 2, seed: 3, settings: {} };

/** Whether the bank demo is still being set up. Its controls are hidden until then. */
export const useOpening = create(() => ({ isOpening: false }));

export async function openBank(live: Live): Promise<void> {
  useOpening.setState({ isOpening: true });
  try {
    await open(live);
  } finally {
    useOpening.setState({ isOpening: false });
  }
}

/** Opens the bank example on the workbench, from any screen. */
export function goToBank(live: Live): void {
  chooseScreen('bank');
  void openBank(live);
}

/** Handles a new `?bank` URL. Back, Forward and a reload show the existing bank without setting anything up. */
export async function openBankAddress(live: Live): Promise<void> {
  rememberTools(true);
  // Wait for a leader first, because the cluster's contents are unknown until it has one.
  await live.session.run(WAIT_FOR_LEADER);
  await openBank(live);
}

const WAIT_FOR_LEADER = "wait until {leader('r1')}";

/** Whether the cluster is empty and healthy, so that the bank neither disturbs anything nor waits for a repair. */
function canHostBank(world: World): boolean {
  const isAllUp = Object.values(world.nodes).every(({ status }) => status === 'up');
  const isPlain = storesOf(world).length >= PLAN.stores && world.broken.length === 0;
  return heldKeys(world).size === 0 && isAllUp && isPlain && !hasCuts(world);
}

async function open(live: Live): Promise<void> {
  const { session, source } = live;
  if (isLockedOut(session.state().phase) || !canHostBank(source.live)) {
    const { warning, buttons } = await returnOffer(session);
    const created = await session.clusters.create({ name: t('The bank'), ...PLAN });
    if (!created.ok) return showStatus('', created.reason, true);
    showNotice(warning ?? { text: t('The bank has its own cluster. Yours is kept.'), buttons });
  }
  // Wait for a response first, because until then `source.live` still describes the previous cluster.
  const leaderWait = (await session.run(WAIT_FOR_LEADER)) as RunAnswer;
  if (!leaderWait.ok) return showStatus('', leaderWait.reason, true);
  setViewer({ ...DESELECTED, region: null });
  closeSheet();
  setViewer(withPins(...ACCOUNTS));
  const problem = await asActor(session, 'bank', () => fill(live));
  if (problem !== null) return showStatus('', problem, true);
  applyBankPace(session);
  session.play();
}

/** Creates the clients and accounts. Returns an error message, or null on success. */
async function fill(live: Live): Promise<string | null> {
  const [ann, bob] = ACCOUNTS;
  const world = (): World => live.source.live;
  const run = (...lines: string[]) => runSetup(live, lines, { isOpening: true });
  const clients = Object.keys(world().clients).length < 2 ? ['join c2'] : [];
  const funding = ['begin as setup', `put ${ann} 100`, `put ${bob} 100`, 'commit setup'];
  const quiet = 'wait until {quiet()}';
  const split = [`split ${bob} --txn`, 'wait until {regions().length > 1}'];
  const settled = 'wait until {quiet() && operators().length == 0}';
  const problem =
    (await run(...clients, ...funding, quiet, ...split, settled)) ??
    (await run(...spreadLeaders(world()), settled, ...readsOf(world()), settled));
  // Spread the leaders again, because PD acts on slightly stale counts and may have put both on one store.
  return problem ?? run(...spreadLeaders(world()), settled);
}

/** Puts the two leaders on different stores, to make it obvious that no store can do the transfer alone. */
function spreadLeaders(world: World): string[] {
  const [first, second] = ACCOUNTS.map((key) => leaderOfKey(world, key));
  const region = regionOfKey(world, ACCOUNTS[1]);
  const free = storesOf(world).find((store) => store !== first);
  if (first !== second || second === null || region === null || free === undefined) return [];
  return [`transfer-leader r${region} ${free} at ${second}`];
}

/** Returns one read per client, to warm up the clients' Region caches. */
const readsOf = (world: World): string[] =>
  Object.keys(world.clients).map(
    (client) => `${client === 'c1' ? '' : `${client}: `}read ${ACCOUNTS.join(' ')}`,
  );
