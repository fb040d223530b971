// Implements pd-ctl's `unsafe remove-failed-stores`. Unlike PD, Loom can predict which writes will be lost.

import { t } from '../../language/translate.ts';
import type { World } from '../../projections/state/world.ts';
import { type Micros, type StoreId } from '../../tikv/ids.ts';
import { RECOVERY_TIMEOUT } from '../../tikv/pd/recovery-plan.ts';
import type { Args } from '../syntax/line-args.ts';
import { nodeOf } from '../syntax/console-names.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { pdAction, pdDurationOf, numberOf } from './pd-actions.ts';
import { toQuery, type LineAction, type Verb } from './verb.ts';

/** Loaded lazily, because the code is large and few lessons need it. */
const loadWords = () => import('../../projections/topics/recovery/recovery-words.ts');

async function forecastOf(world: World, stores: readonly StoreId[]): Promise<string> {
  const [{ forecastText }, { forecastRecovery }] = await Promise.all([
    loadWords(),
    import('../../projections/topics/recovery/recovery-forecast.ts'),
  ]);
  return forecastText(forecastRecovery(world, stores));
}

export const UNSAFE: Verb = {
  usage:
    'unsafe remove-failed-stores STORE,… [--timeout DURATION] [--dry-run] | unsafe remove-failed-stores show|abort',
  what: () =>
    t(
      'Gives up stores for good, and brings back the Regions that lost their majority with them. Writes that only those stores had are lost. Loom names them first, and with --dry-run does nothing else.',
    ),
  example: 'unsafe remove-failed-stores s2,s3 --dry-run',
  read(args): LineAction {
    args.oneOf(['remove-failed-stores'], 'unsafe-operation');
    if (args.has('show')) return toQuery(async (world) => (await loadWords()).recoveryText(world));
    if (args.has('abort')) return pdAction({ type: 'abort-recovery' });
    const isDryRun = args.flag('dry-run');
    const timeout = timeoutOf(args);
    const stores = storesOf(args);
    const forecast = (world: World): Promise<string> => forecastOf(world, stores);
    if (isDryRun) return toQuery(forecast);
    return { ...pdAction({ type: 'remove-failed-stores', stores, timeout }), note: forecast };
  },
};

function timeoutOf(args: Args): Micros {
  const token = args.option('timeout', { type: 'duration' });
  if (token === null) return RECOVERY_TIMEOUT;
  const timeout = pdDurationOf(token.text);
  if (timeout !== null && timeout > 0) return timeout;
  throw new LineProblem(t('`{word}` is not a timeout. Try 60s.', { word: token.text }), token);
}

/** Parses `s2,s3`, `2,3` or `s2 s3`. */
function storesOf(args: Args): StoreId[] {
  const stores = new Set<StoreId>();
  const tokens = args.rest({ type: 'node', kinds: ['store'] });
  // Reject pd-ctl's `--auto-detect` like an empty list, because Loom requires the user to name the failed stores.
  for (const token of tokens.some(({ text }) => text === '--auto-detect') ? [] : tokens)
    for (const text of token.text.split(',').filter((each) => each !== ''))
      stores.add(numberOf(nodeOf({ ...token, text }, ['store'], args.names)));
  args.end();
  if (stores.size > 0) return [...stores];
  throw new LineProblem(
    t('Name the stores that are gone: unsafe remove-failed-stores s2,s3'),
    args.place(),
  );
}
