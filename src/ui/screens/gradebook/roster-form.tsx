// The roster dialog, which shows the names that Loom parsed and lets the teacher choose the name columns.

import { useMemo, useState } from 'react';
import { rowNoteWords } from '../../../grading/review-notes.ts';
import { readRosterFile } from '../../../grading/roster-file.ts';
import {
  columnLabel,
  columnWords,
  guessWords,
  leftOutWords,
  repeatWords,
} from '../../../grading/roster-words.ts';
import {
  asTable,
  isSummary,
  readRoster,
  rosterTable,
  type RosterLayout,
  type RosterTable,
} from '../../../grading/roster.ts';
import { SCENE_BYTES_MAX, sizeProblem } from '../../../lab/recording/limits.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox, TextField } from '../../components/fields.tsx';
import { FileButton } from './file-button.tsx';
import { useGradebook } from './gradebook-store.ts';
import { decide, setRoster } from './stored-class.ts';
import { showDialog } from './open-cell.ts';
import { bytesOfFile } from '../../platform/choose-file.ts';
import { textOfFile } from '../../platform/file-text.ts';

/** The stored roster, if it is a table. */
export function useRosterTable(): RosterTable | null {
  const roster = useGradebook((state) => state.roster);
  const layout = useGradebook((state) => state.layout);
  return useMemo(() => rosterTable(roster ?? '', layout), [roster, layout]);
}

/** Reports the name columns that Loom guessed if the teacher never confirmed them, as in a roster from an older release. */
export function GuessedNames() {
  const table = useRosterTable();
  return table?.isGuess === true && <p className="desk-note">{columnWords(table)}</p>;
}

const headingsOf = (text: string): string => asTable(text, { hasHeader: true }).headings.join();

export function RosterForm() {
  const { roster, layout, decisions } = useGradebook();
  const [text, setText] = useState(roster ?? '');
  const [problem, setProblem] = useState<string | null>(null);
  const [chosen, setChosen] = useState(layout);
  const table = rosterTable(text, chosen);
  const guess = guessWords(text, table);
  const rows = table?.students ?? readRoster(text);
  const people = rows.filter((row) => !isSummary(row));
  const summaryRowNotes = rows
    .filter(isSummary)
    .map(({ name }) => rowNoteWords({ kind: 'summary', name }, String));
  const change = (next: string): void => {
    if (headingsOf(next) !== headingsOf(text)) setChosen({});
    setText(next);
  };
  const read = async ([file]: File[]) => {
    const tooLarge = sizeProblem(file?.size ?? 0, 4 * SCENE_BYTES_MAX);
    if (file === undefined || tooLarge !== null) return setProblem(tooLarge);
    const decoded = await textOfFile(file.name, await bytesOfFile(file), readRosterFile);
    if (!decoded.ok) return setProblem(decoded.reason);
    change(decoded.text);
    return setProblem(null);
  };
  const save = () => {
    setRoster(text, table?.isGuess === true ? { ...chosen, nameColumns: table.names } : chosen);
    showDialog(null);
  };
  return (
    <>
      <TextField
        className="desk-field"
        label={t(
          'One name on each line, or a table with a column of names. It stays in this browser.',
        )}
        rows={6}
        value={text}
        onChange={change}
      />
      {text.trim() !== '' && (
        <LayoutChoices
          table={table ?? asTable(text, { nameColumns: [], hasHeader: false })}
          onChoose={(more) => setChosen({ ...chosen, ...more })}
        />
      )}
      <p className="desk-note" role="status">
        {guess !== '' && <strong>{guess} </strong>}
        {paragraph([
          problem,
          table?.isGuess === false ? columnWords(table) : null,
          table && leftOutWords(table),
          repeatWords(rows),
          ...summaryRowNotes,
          people.length === 0
            ? t('Without a roster, the class is everybody who hands in.')
            : t('{count, plural, one {# student} other {# students}}:', { count: people.length }),
        ])}
      </p>
      {people.length > 0 && (
        <ul className="roster-names" aria-label={t('Students')} tabIndex={0}>
          {people.map(({ name }, i) => (
            <li key={i}>{name}</li>
          ))}
        </ul>
      )}
      {[...decisions].map(([key, student]) => (
        <p key={key} className="teach-line desk-note">
          {t('You gave “{name}” to {student}.', { name: key.trim(), student })}
          <Button look="small" onClick={() => decide(key, null)}>
            {t('Undo')}
          </Button>
        </p>
      ))}
      <div className="dialog-actions">
        <FileButton onFiles={(files) => void read(files)}>{t('Open a table')}</FileButton>
        <Button look="primary" onClick={save}>
          {t('Keep the roster')}
        </Button>
      </div>
    </>
  );
}

type LayoutProps = { table: RosterTable; onChoose: (layout: RosterLayout) => void };

function LayoutChoices({ table, onChoose }: LayoutProps) {
  const { header, headings, names } = table;
  const toggle = (column: number): void =>
    onChoose({
      nameColumns: names.includes(column)
        ? names.filter((each) => each !== column)
        : [...names, column],
    });
  return (
    <>
      <Checkbox
        className="roster-check"
        checked={header !== null}
        onChange={() => onChoose({ hasHeader: header === null })}
      >
        {t('The first row has headings')}
      </Checkbox>
      {headings.length > 1 && (
        <fieldset className="roster-columns">
          <legend>{t('Columns with the names')}</legend>
          {headings.map((_, column) => (
            <Checkbox
              key={column}
              className="roster-check"
              checked={names.includes(column)}
              onChange={() => toggle(column)}
            >
              {columnLabel(table, column)}
            </Checkbox>
          ))}
        </fieldset>
      )}
    </>
  );
}
