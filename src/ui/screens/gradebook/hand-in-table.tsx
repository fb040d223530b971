// The gradebook's table for individual challenges, with one row per submission.

import { memo } from 'react';
import { goalWords, ruleOffWords } from '../../../grading/diagnosis-words.ts';
import { isRun, gradeStatusOf } from '../../../grading/diagnosis.ts';
import { locationWords } from '../../../grading/files/location.ts';
import type { Gradebook, SubmissionResult } from '../../../grading/gradebook.ts';
import {
  equalRuns,
  listedChallenge,
  listedName,
  listedNote,
  listedResult,
} from '../../../grading/hand-in-list.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { TableHead } from '../../components/table-head.tsx';
import { replayListed } from './open-cell.ts';

const headings = (): string[] => [
  t('Name (context: of a person)'),
  t('Challenge'),
  t('Result'),
  t('Goals'),
  t('Rule off'),
  t('Actions (context: of a learner)'),
  t('Hints'),
  t('Same run as'),
];

export const HandInList = memo(function HandInList({ book: { outcomes } }: { book: Gradebook }) {
  const sameRunAs = equalRuns(outcomes);
  return (
    <section className="desk-sheet hand-in-list" aria-label={t('Single challenges')} tabIndex={0}>
      <table>
        <TableHead names={headings()} />
        <tbody>
          {outcomes.map((outcome, i) => (
            <Line key={i} outcome={outcome} sameRunAs={sameRunAs[i] ?? ''} />
          ))}
        </tbody>
      </table>
    </section>
  );
});

function Line({ outcome, sameRunAs }: { outcome: SubmissionResult; sameRunAs: string }) {
  const { entry, task, diagnosis } = outcome;
  const run = isRun(diagnosis) ? diagnosis : null;
  const name = listedName(outcome);
  const note = listedNote(outcome);
  return (
    <tr data-result={gradeStatusOf(diagnosis)}>
      <th scope="row">
        {run === null ? (
          name
        ) : (
          <Button look="link" onClick={() => replayListed(outcome)}>
            {name}
          </Button>
        )}
        <small>{locationWords(entry)}</small>
      </th>
      <td>{task ? taskTitle(task) : listedChallenge(outcome)}</td>
      <td>
        <strong>{listedResult(diagnosis)}</strong>
        {note !== '' && <small>{note}</small>}
      </td>
      <td className="hand-in-goals">{goalWords(diagnosis)}</td>
      <td>{run && ruleOffWords(run)}</td>
      <td>{run?.attempt?.actions}</td>
      <td>{run?.hints}</td>
      <td className="hand-in-names">{sameRunAs}</td>
    </tr>
  );
}
