// Offers to update a teacher's assignment if it was copied from an older revision of a built-in workshop plan.

import type { ReactNode } from 'react';
import type { Assignment } from '../../../grading/assignment.ts';
import { t } from '../../../language/translate.ts';
import { newerPlan } from '../../../lessons/plan-copies.ts';
import { Button } from '../../components/button.tsx';
import { storeAssignment, storedRevision } from './assignments-store.ts';

interface Props {
  readonly assignment: Assignment;
  readonly onChoose?: (newer: Assignment) => void;
}

export function NewerPlan({ assignment, onChoose }: Props): ReactNode {
  const planned = newerPlan(assignment);
  if (planned === null) return null;
  const choose = (): void => {
    // Prefer the teacher's stored copy of the new revision, which may have edits.
    const newer = storedRevision(planned) ?? planned;
    storeAssignment(newer);
    onChoose?.(newer);
  };
  return (
    <div className="teach-line">
      <p className="desk-note">
        {t('This plan has been revised. If you switch, your copy still grades its hand-ins.')}
      </p>
      <Button onClick={choose}>{t('Use the new plan')}</Button>
    </div>
  );
}
