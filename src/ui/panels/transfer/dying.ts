// The places at which a client can die in a transfer: where each stands among the steps, and what becomes of the money.

import { t } from '../../../language/translate.ts';
import type { TransferStep } from '../../../projections/topics/bank/transfer.ts';
import { shown } from '../../../projections/state/format.ts';
import type { StepOf } from '../../../projections/topics/bank/transfer-words.ts';
import type { CommitStep } from '../../../tikv/client/commit-step.ts';

type Steps = readonly Pick<TransferStep, 'kind'>[];

/** A transaction that reads nothing has a place before its first step. */
export const AT_START = -2;

export interface DyingPlace {
  readonly place: CommitStep;
  readonly words: (of: StepOf, other: string) => string;
  readonly ends: 'dropped' | 'undone' | 'finished';
  /** Whether it stands behind this step; −1: behind the commit point. */
  readonly follows: (steps: Steps, step: number) => boolean;
}

const locks = (steps: Steps): number => steps.filter(({ kind }) => kind === 'lock').length;
const behind =
  (kind: TransferStep['kind'], nth = 0) =>
  (steps: Steps, step: number): boolean =>
    step >= 0 && step === steps.findIndex((each) => each.kind === kind) + nth;

/** Keys that share a Region are locked, and committed, by one request: then two of the places do not exist. */
export const PLACES: readonly DyingPlace[] = [
  {
    place: 'before-locks',
    words: () => t('before the locks'),
    ends: 'dropped',
    follows: (steps, step) => (steps[0]?.kind === 'read' ? step === 0 : step === AT_START),
  },
  {
    place: 'between-locks',
    words: () => t('between the locks'),
    ends: 'undone',
    follows: (steps, step) => locks(steps) > 1 && behind('lock')(steps, step),
  },
  {
    place: 'before-primary-commit',
    words: ({ primary }) => t('before {primary}’s commit', { primary: shown(primary) }),
    ends: 'undone',
    follows: (steps, step) => behind('lock', locks(steps) - 1)(steps, step),
  },
  {
    place: 'before-answer',
    words: ({ client }) => t('before {client} finds out', { client }),
    ends: 'finished',
    follows: (_, step) => step === -1,
  },
  {
    place: 'before-secondary-commit',
    words: (_, other) => t('before {other}’s commit', { other }),
    ends: 'finished',
    follows: (steps, step) => locks(steps) > 1 && behind('answer')(steps, step),
  },
];
