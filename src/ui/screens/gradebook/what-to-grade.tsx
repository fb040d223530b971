// Lets the teacher choose what to grade (an assignment or single challenges), and links to any submissions that belong
// to another choice.

import { useState } from 'react';
import { assignmentTitle } from '../../../grading/assignment.ts';
import type { GradeEntry } from '../../../grading/entry.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Select } from '../../components/fields.tsx';
import { replaceRoute } from '../../navigation/navigate.ts';
import { carriedAssignment, useAssignments } from './assignments-store.ts';
import { chooseAssignment } from './gradebook-store.ts';

/** The dropdown's value for individual challenges. All other values are assignment ids. */
export const SINGLE = '';

function choose(id: string): void {
  if (id !== SINGLE) chooseAssignment(id);
  replaceRoute({ screen: 'teachers', page: id === SINGLE ? 'hand-ins' : 'gradebook' });
}

const isFor = (id: string, { problem }: GradeEntry): boolean =>
  problem?.kind === 'other-assignment'
    ? id === problem.assignment
    : problem?.kind === 'other-challenge' && id === SINGLE;

type Props = { chosen: string; entries: readonly GradeEntry[] };

export function WhatToGrade({ chosen, entries }: Props) {
  const { all } = useAssignments();
  const [embedded] = useState(carriedAssignment);
  if (all.length === 0) return embedded?.ok === false && <p>{embedded.reason}</p>;
  const choices = [
    ...all.map((each) => ({ id: each.id, title: assignmentTitle(each) })),
    { id: SINGLE, title: t('Single challenges') },
  ];
  const others = choices
    .map((each) => ({ ...each, count: entries.filter((entry) => isFor(each.id, entry)).length }))
    .filter(({ id, count }) => id !== chosen && count > 0);
  return (
    <>
      <Select
        options={choices.map(({ id, title }) => [id, title])}
        aria-label={t('Assignment')}
        value={chosen}
        onChange={choose}
      />
      {others.map(({ id, title, count }) => (
        <Button look="link" key={id} onClick={() => choose(id)}>
          {t('Show {count, plural, one {# hand-in} other {# hand-ins}} for “{title}”', {
            count,
            title,
          })}
        </Button>
      ))}
    </>
  );
}
