// Builds the headline shown with the table of transaction steps: a prompt while the table is empty, and later whether
// the transactions were serializable.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { lockExpiry } from '../../pictures/steps/key-stacks.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { shownUnitsOf } from '../../topics/attempts/units.ts';
import { verdictWords } from '../../topics/attempts/verdict-words.ts';
import { verdictOf } from '../../topics/attempts/verdict.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import { hasLeftLocks } from '../../topics/transactions/left-behind.ts';
import { lockedKeys } from '../../topics/transactions/transaction.ts';
import { listed, shown } from '../../state/format.ts';
import { BALANCE } from './offer.ts';
import { missingAccounts, missingBorder } from './step-offer.ts';
import { isSound } from '../narrator/cluster-problems.ts';
import { leftBehind } from '../narrator/dead-clients.ts';
import type { NarrationKind, Narration, Wording } from '../narrator/narration.ts';

const ALARMS: ReadonlySet<NarrationKind> = new Set([
  'broken',
  'data-lost',
  'stopped',
  'forced',
  'torn',
  'pd-out',
]);

interface StepsHeadline extends Wording {
  /** Set if the headline is still the narrator's, and only the text below it differs. */
  readonly isNarrated?: true;
}

/** Says how to begin, and what Loom will do to the cluster at the first step. */
function invitation(world: World, keepsRegions: boolean): Wording {
  const missing = missingAccounts(world);
  const stores = Object.values(world.nodes).filter(
    ({ kind, id }) => kind === 'store' && canServe(world, id),
  );
  const spread = keepsRegions || stores.length < 2 ? undefined : missingBorder(world, missing);
  return {
    what: t('Send your own transactions.'),
    then: paragraph([
      t(
        'Press Read or Write under a client, and then a key. Time waits after each step, so the clients can take turns.',
      ),
      missing.length === 0
        ? null
        : t('The first step gives {keys} {value} each.', { keys: listed(missing), value: BALANCE }),
      spread === undefined
        ? null
        : t(
            '{isSaid, select, true {It also gives them} other {The first step gives {keys}}} a Region and a leader each, so that a commit can stop halfway.',
            { isSaid: missing.length > 0, keys: listed(spread.map(shown)) },
          ),
    ]),
  };
}

/** Finds a dead client's undecided transaction whose locks are still there, and have expired since the time `since`. */
const newlyExpired = (world: World, since: Micros): TrackedTxn | undefined =>
  world.transactions.list.findLast((txn) => {
    if (txn.committedAt !== null || !hasLeftLocks(world, txn)) return false;
    const expiries = lockedKeys(txn).flatMap((key) => lockExpiry(world, key) ?? []);
    return expiries.length > 0 && expiries.every((at) => at > since && at <= world.at);
  });

/**
 * Returns the headline for the steps table, or null to keep the narrator's usual one. `keepsRegions` is set in a challenge
 * or a playground, where the first step splits no Region.
 */
export function stepsHeadline(
  world: World,
  narration: Narration,
  keepsRegions = false,
): StepsHeadline | null {
  if (narration.pace !== 'rest' || ALARMS.has(narration.kind)) return null;
  const units = shownUnitsOf(world);
  if (units.every(({ isSetup }) => isSetup)) return invitation(world, keepsRegions);
  // Ignore `continue` commands. They may only finish a paused commit's secondary keys, which the verdict already covers.
  const last = world.deeds.list.findLast(({ command }) => command.type !== 'continue-commit');
  const expired = newlyExpired(world, last?.at ?? 0);
  if (expired !== undefined && narration.kind !== 'abandoned') {
    const { what, then } = leftBehind(world, world.at, expired);
    return { what, then };
  }
  const verdict = verdictOf(world, units);
  const isCommitPaused = world.transactions.list.some(({ heldAt }) => heldAt);
  if (verdict === null || (last?.record ?? 0) > verdict.n || isCommitPaused) return null;
  if (verdict.type === 'serial' && verdict.order.length === 0) return null;
  const [what, why] = verdictWords(verdict);
  if (verdict.type === 'wrong') {
    const remedy =
      verdict.anomaly.kind === 'lost-update'
        ? t('A plain read locks nothing. Try “optimistic” or “lock reads too”.')
        : null;
    return {
      what,
      then: paragraph([
        why,
        ...(isSound(world) ? [t('The mode allows this, so no safety check fails.'), remedy] : []),
      ]),
    };
  }
  if (verdict.type === 'serial' && verdict.aborted.length === 0) return { what, then: why };
  return {
    isNarrated: true,
    what: narration.what,
    then: paragraph([narration.then, what, verdict.type === 'unjudged' ? why : null]),
  };
}
