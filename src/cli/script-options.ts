// The command-line flags that override a script's header: how its lines wait, and which kind of keys they mean.

import { apiProblem, APIS } from '../lab/dialects/meanings.ts';
import type { ScriptChoices } from '../lab/script-runs/script.ts';
import { rejectProblem, usageError } from './exit-error.ts';

export const SCRIPT_OPTIONS = {
  api: { type: 'string' },
  'manual-time': { type: 'boolean' },
  'in-order': { type: 'boolean' },
} as const;

export interface ScriptFlags {
  readonly api?: string | undefined;
  readonly 'manual-time'?: boolean | undefined;
  readonly 'in-order'?: boolean | undefined;
}

export function scriptChoices(flags: ScriptFlags): ScriptChoices {
  const { api, 'manual-time': isManual, 'in-order': isInOrder } = flags;
  const problem = apiProblem(api, null);
  rejectProblem(problem && `--api: ${problem}`);
  if (isManual && isInOrder) throw usageError('Use either --manual-time or --in-order, not both.');
  return {
    api: APIS.find((each) => each === api),
    waits: isManual ? false : isInOrder,
  };
}
