// Describes the commit steps at which a client can be killed, and what then happens to its transaction.

import { t } from '../../../language/translate.ts';
import type { CommitStep } from '../../../tikv/client/commit-step.ts';

const MOMENTS: Readonly<Record<CommitStep, () => string>> = {
  'before-locks': () => t('before locking any key'),
  'between-locks': () => t('with only the primary’s Region locked'),
  'before-primary-commit': () => t('with every key locked, before committing the primary'),
  'before-answer': () => t('with its transaction committed, before it gets the answer'),
  'before-secondary-commit': () =>
    t('after hearing of its commit, before committing the keys in other Regions'),
};

const CONSEQUENCES: Readonly<Record<CommitStep, () => string>> = {
  'before-locks': () => t('nothing is left behind, so the transaction never happened'),
  'between-locks': () =>
    t('the lock expires, and the next client that meets it undoes the transaction'),
  'before-primary-commit': () =>
    t('the locks expire, and the next client that meets one undoes the transaction'),
  'before-answer': () => t('the next client that meets a lock finishes the transaction'),
  'before-secondary-commit': () => t('the next client that meets a lock finishes the transaction'),
};

/** Describes the step as a point in time, for a template such as `c1 died {moment}`. */
export const commitMoment = (step: CommitStep): string => MOMENTS[step]();

/** Describes when the client dies and how its transaction ends. */
export const commitStepMeaning = (step: CommitStep): string =>
  t('{moment}: {aftermath}', { moment: commitMoment(step), aftermath: CONSEQUENCES[step]() });
