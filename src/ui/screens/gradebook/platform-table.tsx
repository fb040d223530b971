// The "Save for my platform" dialog, where the teacher picks a column for the grades and saves the roster table with the
// grades filled in.

import { useMemo, useState } from 'react';
import { assignmentTitle, fileNameOf } from '../../../grading/assignment.ts';
import { gradeColumns, likelyColumn, numberIn } from '../../../grading/grade-columns.ts';
import type { Gradebook } from '../../../grading/gradebook.ts';
import {
  columnProblem,
  doubtWords,
  noTableWords,
  exportGrades,
} from '../../../grading/grade-export.ts';
import { columnLabel } from '../../../grading/roster-words.ts';
import type { RosterTable } from '../../../grading/roster.ts';
import { t } from '../../../language/translate.ts';
import { download } from '../../actions/report-and-save.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox, SelectField, TextField } from '../../components/fields.tsx';
import { useGradebook } from './gradebook-store.ts';
import { setGradeHeading } from './stored-class.ts';
import { showDialog } from './open-cell.ts';
import { useRosterTable } from './roster-form.tsx';

const ChangeRoster = () => (
  <Button onClick={() => showDialog({ kind: 'roster' })}>{t('Change the roster')}</Button>
);

export function PlatformForm({ book }: { book: Gradebook }) {
  const table = useRosterTable();
  if (table?.header && table.students.length > 0) return <ColumnForm book={book} table={table} />;
  return (
    <>
      <p>{noTableWords()}</p>
      <div className="dialog-actions">
        <ChangeRoster />
      </div>
    </>
  );
}

function ColumnForm({ book, table }: { book: Gradebook; table: RosterTable }) {
  const title = assignmentTitle(book.assignment);
  const columns = useMemo(() => gradeColumns(table, title), [table, title]);
  const savedHeading = useGradebook(({ gradeHeadings }) => gradeHeadings.get(book.assignment.id));
  const [column, setColumn] = useState(() => likelyColumn(table, columns, savedHeading));
  const [replaces, setReplaces] = useState(false);
  const [typedMaximum, setTyped] = useState<string | null>(null);
  const outOf = typedMaximum ?? column?.maximum ?? '';
  const maximum = numberIn(outOf.trim());
  const problem = column === null ? doubtWords(table, columns) : columnProblem(column, maximum);
  const exported =
    column && problem === null ? exportGrades(book, table, column, { maximum, replaces }) : null;
  const choose = (value: string): void => {
    const chosen = columns.find(({ at }) => `${at}` === value);
    if (chosen === undefined) return;
    setColumn(chosen);
    setGradeHeading(book.assignment, chosen.heading);
    setReplaces(false);
    setTyped(null);
  };
  const save = (): void => {
    if (column === null || exported === null) return;
    setGradeHeading(book.assignment, column.heading);
    download(exported.csv, `${fileNameOf(book.assignment)}-import.csv`, 'text/csv');
    showDialog(null);
  };
  return (
    <>
      <SelectField
        className="desk-field"
        label={t('Column for the grades')}
        options={[
          ...(column === null ? [['', t('Choose a column')] as const] : []),
          ...columns.map(
            ({ at, kind }) =>
              [at, kind === 'new' ? t('A new column') : columnLabel(table, at)] as const,
          ),
        ]}
        value={column?.at ?? ''}
        onChange={choose}
      />
      {column !== null && column.kind !== 'scale' && (
        <TextField
          className="desk-field"
          label={t('Maximum grade')}
          inputMode="decimal"
          value={outOf}
          onChange={setTyped}
        />
      )}
      {exported?.differs === true && (
        <Checkbox
          className="roster-check"
          checked={replaces}
          onChange={() => setReplaces(!replaces)}
        >
          {t('Replace the grades that differ')}
        </Checkbox>
      )}
      <div className="roster-notes" role="status">
        {(exported?.notes ?? [problem]).map((note, i) => (
          <p key={i} className={i === 0 ? undefined : 'desk-note'}>
            {note}
          </p>
        ))}
      </div>
      <div className="dialog-actions">
        <ChangeRoster />
        <Button look="primary" icon="download" disabled={exported === null} onClick={save}>
          {t('Save')}
        </Button>
      </div>
    </>
  );
}
