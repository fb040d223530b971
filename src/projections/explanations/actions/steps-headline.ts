// Builds the headline shown with the table of transaction steps: a prompt while the table is empty, and later whether
// the transactions were serializable.

import { paragraph, t } from '../../../language/translate.ts';
import type { World } from '../../state/world.ts';
import { unitsOf } from '../../topics/attempts/units.ts';
import { verdictWords } from '../../topics/attempts/verdict-words.ts';
import { verdictOf } from '../../topics/attempts/verdict.ts';
import { listed } from '../../state/format.ts';
import { BALANCE } from './offer.ts';
import { missingAccounts } from './step-offer.ts';
import { isSound } from '../narrator/cluster-problems.ts';
import type { NarrationKind, Narration, Wording } from '../narrator/narration.ts';

const ALARMS: ReadonlySet<NarrationKind> = new Set([
  'broken',
  'data-lost',
  'stopped',
  'forced',
  'torn',
  'pd-out',
]);

/** Returns the headline for the steps table, or null to keep the narrator's usual one. */
export function stepsHeadline(world: World, narration: Narration): Wording | null {
  if (narration.pace !== 'rest' || ALARMS.has(narration.kind)) return null;
  const units = unitsOf(world);
  const missing = missingAccounts(world);
  if (units.every(({ isSetup }) => isSetup))
    return {
      what: t('Send your own transactions.'),
      then: paragraph([
        t(
          'Press Read or Write under a client, and then a key. Time waits after each step, so the clients can take turns.',
        ),
        missing.length === 0
          ? null
          : t('The first step gives {keys} {value} each.', {
              keys: listed(missing),
              value: BALANCE,
            }),
      ]),
    };
  const verdict = verdictOf(world, units);
  // Ignore `continue` commands. They may only finish a paused commit's secondary keys, which the verdict already covers.
  const last = world.deeds.list.findLast(({ command }) => command.type !== 'continue-commit');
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
    what: narration.what,
    then: paragraph([narration.then, what, verdict.type === 'unjudged' ? why : null]),
  };
}
