// Property tests try the same cases in every run, so that a failure belongs to a change. LOOM_SEED chooses other cases.

import fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['LOOM_SEED'] ?? 1) });
