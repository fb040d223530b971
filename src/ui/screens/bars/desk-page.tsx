// The frame of the teachers' pages and of a student's assignment: the bar, words on the left, and a sheet on the right.

import type { ReactNode } from 'react';
import { toTeachers } from '../../actions/lesson/item-list.ts';
import { teachersPageName } from '../../navigation/page-names.ts';
import type { TeachersPage } from '../../navigation/route.ts';
import { LearnBar } from './learn-bar.tsx';

export const TeachBar = ({ page }: { readonly page: TeachersPage }): ReactNode => (
  <LearnBar back={toTeachers()} title={teachersPageName(page)} />
);

interface Props {
  readonly bar: ReactNode;
  /** It names the words for a screen reader. */
  readonly label: string;
  readonly words: ReactNode;
  /** The sheet is an element with the class `desk-sheet`. */
  readonly children: ReactNode;
}

export const DeskPage = ({ bar, label, words, children }: Props): ReactNode => (
  <div className="desk-page">
    {bar}
    <main className="desk-split">
      <section className="desk-words" aria-label={label}>
        {words}
      </section>
      {children}
    </main>
  </div>
);
