// The blocks that plans are made of, and the ones that all revisions of the plans share.

import { t } from '../language/translate.ts';

/** Time that belongs to no task. */
interface Talk {
  readonly minutes: number;
  /** The run sheet gives the teacher this advice. */
  readonly words?: () => string;
  /** The class discusses this question. */
  readonly question?: () => string;
}

/** A task's name is a scene's id, `rule:ID`, `experiment:ID` or `puzzle:ID`. */
export type Block =
  | {
      readonly kind: 'welcome' | 'present' | 'practice' | 'break' | 'review';
      /** Each task has the minutes that the plan allows it, so that rewriting a lesson cannot move a schedule. */
      readonly tasks?: Readonly<Record<string, number>>;
      /** A welcome with a primer explains Regions, leaders and PD, for a plan that has no lessons on them. */
      readonly hasPrimer?: true;
      /** The talk comes after the block's tasks. */
      readonly talk?: Talk;
    }
  | { readonly kind: 'homework'; readonly tasks: readonly string[]; readonly talk?: never };

/** A meeting's assignment has its id, and the tasks that the teacher does not present. */
export interface Meeting {
  readonly id: string;
  readonly title: () => string;
  readonly blocks: readonly Block[];
  /** These are the blocks of the earlier revisions, oldest first. */
  readonly retired: readonly (readonly Block[])[];
  /** Its first revision has no points and no blocks, and credits only right answers. */
  readonly beganUnweighted?: true;
}

export const discuss = (minutes: number, question: () => string): Talk => ({ minutes, question });

const advice = (minutes: number, words: () => string): Talk => ({ minutes, words });

const howToStart = (): string =>
  t(
    'Send the class file beforehand. The first slide says how to start: wait until everybody has entered a name and sees the tasks.',
  );

export const WELCOME: Block = { kind: 'welcome', talk: advice(5, howToStart) };

export const WELCOME_WITH_PRIMER: Block = {
  kind: 'welcome',
  hasPrimer: true,
  talk: advice(7, howToStart),
};

export const BREAK: Block = { kind: 'break', talk: { minutes: 5 } };

export const REVIEW: Block = {
  kind: 'review',
  talk: advice(10, () =>
    t(
      'Everybody presses “Save a file to hand in” and sends you that file. Drop the files on the slide, then page through the missed questions and the solutions.',
    ),
  ),
};

export const QUESTIONS = {
  leaders: () => t('What would go wrong if all stores had the same election timeout?'),
  log: () => t('Why does a write wait for a majority, and not for every store?'),
  majorities: () => t('What does a client on the smaller side of a partition see?'),
  regions: () => t('Why does a split copy no data?'),
  growth: () => t('When does adding a store not help?'),
  transactions: () => t('At which moment is a transaction committed?'),
  slowClient: () =>
    t('A slow client looks like a dead one. Why is it safe to roll back its transaction?'),
  isolation: () => t('Which mistakes does a snapshot prevent, and which one still needs a lock?'),
};
