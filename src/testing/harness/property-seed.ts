// Fixes the seed of property tests, so that a new failure always comes from a code change. Set LOOM_SEED to try other
// cases.

import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['LOOM_SEED'] ?? 1) });
