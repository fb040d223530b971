// The steps of a commit at which a client can be killed, and what becomes of its transaction there.

import type { CommitStep } from '../../tikv/client/commit-step.ts';

/** `when` follows "c1 lost its power"; `then`: what it leaves, and how that ends. */
export const COMMIT_STEP_WORDS: Readonly<
  Record<CommitStep, { readonly when: string; readonly then: string }>
> = {
  'before-locks': {
    when: 'before locking any key',
    then: 'nothing is left behind, so the transaction never happened',
  },
  'between-locks': {
    when: 'with only the primary’s Region locked',
    then: 'the lock expires, and the next client that meets it undoes the transaction',
  },
  'before-primary-commit': {
    when: 'with every key locked, before committing the primary',
    then: 'the locks expire, and the next client that meets one undoes the transaction',
  },
  'before-answer': {
    when: 'with its transaction committed, before it gets the answer',
    then: 'the next client that meets a lock finishes the transaction',
  },
  'before-secondary-commit': {
    when: 'after hearing of its commit, before committing the keys in other Regions',
    then: 'the next client that meets a lock finishes the transaction',
  },
};
