// The layout of the teachers' pages and a student's assignment: a top bar, text on the left, and content on the right.

import type { ReactNode } from 'react';
import { toTeachers } from '../../actions/lesson/exit-links.ts';
import { teachersPageName } from '../../navigation/page-names.ts';
import type { TeachersPage } from '../../navigation/route.ts';
import { LearnBar } from './learn-bar.tsx';

export const TeachBar = ({ page }: { readonly page: TeachersPage }): ReactNode => (
  <LearnBar back={toTeachers()} title={teachersPageName(page)} />
);

interface Props {
  readonly bar: ReactNode;
  /** The accessible name of the text column. */
  readonly label: string;
  /** The content of the text column. */
  readonly words: ReactNode;
  /** The right column, an element with the class `desk-sheet`. */
  readonly children: ReactNode;
}

export const SplitPage = ({ bar, label, words, children }: Props): ReactNode => (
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
