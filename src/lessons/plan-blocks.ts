// Defines the blocks (presentation, practice, homework and so on) that make up a class meeting in a teaching plan.

import { t } from '../language/translate.ts';

/** Class time that is not spent on a task. */
interface Discussion {
  readonly minutes: number;
  /** Advice for the teacher, shown in the meeting's schedule. */
  readonly words?: () => string;
  /** A question for the class to discuss. */
  readonly question?: () => string;
}

/** One part of a class meeting. Tasks are identified by a scene id, `rule:ID`, `experiment:ID` or `puzzle:ID`. */
export type Block =
  | {
      readonly kind: 'welcome' | 'present' | 'practice' | 'break' | 'review';
      /** The minutes allotted to each task. They are fixed here so that rewriting a lesson cannot shift a schedule. */
      readonly tasks?: Readonly<Record<string, number>>;
      /** Adds a primer on Regions, leaders and PD to the welcome block, for plans that have no lessons on them. */
      readonly hasPrimer?: true;
      /** Time for discussion or announcements, which follows the block's tasks. */
      readonly talk?: Discussion;
    }
  | { readonly kind: 'homework'; readonly tasks: readonly string[]; readonly talk?: never };

/** One class meeting. Its assignment has the same id, and contains the tasks that the teacher does not present. */
export interface Meeting {
  readonly id: string;
  readonly title: () => string;
  readonly blocks: readonly Block[];
  /** The blocks of the earlier revisions, oldest first. */
  readonly retired: readonly (readonly Block[])[];
  /** Set if the first revision had no points or blocks, and gave credit only for correct answers. */
  readonly beganUnweighted?: true;
}

export const discuss = (minutes: number, question: () => string): Discussion => ({
  minutes,
  question,
});

const advice = (minutes: number, words: () => string): Discussion => ({ minutes, words });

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
