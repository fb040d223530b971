// Hand-ins: a teacher drops links and files, and sees who has solved which challenge, and how.

import { useRef, useState, type ClipboardEvent, type DragEvent } from 'react';
import {
  equalRuns,
  goalWords,
  gradesAsCsv,
  noteWords,
  resultWords,
  type Grade,
} from '../../../scenes/grade.ts';
import { sizeProblem } from '../../../lab/recording/limits.ts';
import { listed, plural } from '../../../projections/state/format.ts';
import { Button } from '../../kit/button.tsx';
import { offerFile } from '../../session/say-done.ts';
import { TeachBar } from '../learn/learn-bar.tsx';
import { knownChallenges } from '../../player/known-scenes.ts';
import { useOwnScenes } from '../../player/own-scenes.ts';
import { openHandIn } from '../../player/scene-player.ts';
import { addHandIns, clearHandIns, useHandIns, type HandedIn } from '../../player/hand-in-store.ts';
import './teach.css';

export function HandIns() {
  const { runs, taken } = useHandIns();
  const graded = runs.filter(({ grade }) => grade !== null);
  return (
    <div className="teach-page">
      <TeachBar title="Hand-ins" />
      <main className="teach">
        <h1>Check the whole class at once.</h1>
        <p>
          Learners solve a challenge and copy a link, or save a file. Loom replays each run here and
          judges it again. Nothing leaves this browser.
        </p>
        <Inbox />
        {taken !== null && <p role="status">Added your challenge “{taken}”</p>}
        {runs.length > 0 && (
          <>
            <div className="teach-line">
              <strong role="status">
                {graded.length < runs.length
                  ? `${graded.length} of ${plural(runs.length, 'run')} replayed`
                  : summaryOf(runs)}
              </strong>
              <Button
                icon="download"
                disabled={graded.length < runs.length}
                onClick={() => saveTable(runs)}
              >
                Save as a table (CSV)
              </Button>
              <Button look="plain" icon="trash" onClick={clearHandIns}>
                Clear
              </Button>
            </div>
            <Table runs={runs} />
          </>
        )}
      </main>
    </div>
  );
}

const gradesOf = (runs: readonly HandedIn[]): Grade[] =>
  runs.flatMap(({ grade }) => (grade === null ? [] : [grade]));

function summaryOf(runs: readonly HandedIn[]): string {
  const solved = gradesOf(runs).filter(({ result }) => result === 'solved').length;
  return `${solved} of ${plural(runs.length, 'run')} solved`;
}

function saveTable(runs: readonly HandedIn[]): void {
  const sources = runs.map(({ source }) => source);
  // A spreadsheet takes it as UTF-8 only with this mark.
  offerFile(`\uFEFF${gradesAsCsv(gradesOf(runs), sources)}`, 'hand-ins.csv');
}

const readFiles = async (files: Iterable<File>): Promise<void> =>
  addHandIns(
    await Promise.all(
      [...files].map(async (file) => {
        const problem = sizeProblem(file.size);
        return { name: file.name, text: problem === null ? await file.text() : '', problem };
      }),
    ),
  );

/** Links are pasted or dropped as text, files are dropped or chosen. */
function Inbox() {
  const [over, setOver] = useState(false);
  const [text, setText] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const take = (links: string) => {
    if (links.trim() !== '') void addHandIns([{ name: 'pasted', text: links }]);
    setText('');
  };
  const onDrop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    const { files } = event.dataTransfer;
    if (files.length > 0) void readFiles(files);
    else take(event.dataTransfer.getData('text'));
  };
  const onPaste = (event: ClipboardEvent) => {
    event.preventDefault();
    take(event.clipboardData.getData('text'));
  };
  return (
    <div
      className="inbox"
      data-over={over || undefined}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={onDrop}
    >
      <textarea
        className="input"
        aria-label="Links"
        placeholder="Paste links here, one or many, with any text around them. Or drop files."
        rows={3}
        value={text}
        onChange={({ target }) => setText(target.value)}
        onPaste={onPaste}
      />
      <div className="teach-line">
        {text !== '' && (
          <Button look="primary" onClick={() => take(text)}>
            Check
          </Button>
        )}
        <Button icon="upload" onClick={() => input.current?.click()}>
          Choose files
        </Button>
        <input
          ref={input}
          type="file"
          hidden
          multiple
          onChange={({ target }) => {
            void readFiles(target.files ?? []);
            target.value = '';
          }}
        />
      </div>
    </div>
  );
}

const HEADS = [
  'Name',
  'Challenge',
  'Result',
  'Goals',
  'Rule off',
  'Actions',
  'Hints',
  'Same run as',
];

function Table({ runs }: { runs: readonly HandedIn[] }) {
  const [known] = useState(knownChallenges);
  const scenes = [...useOwnScenes().scenes, ...known];
  const grades = gradesOf(runs);
  const equal = new Map(equalRuns(grades).map((names, i) => [grades[i], names]));
  return (
    <div className="teach-table">
      <table>
        <thead>
          <tr>
            {HEADS.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {runs.map((run, i) => {
            const { found, grade } = run;
            const scene = scenes.find(({ id }) => id === grade?.challenge);
            return (
              <tr key={i} data-result={grade?.result}>
                <th scope="row">
                  {found.ok && scene !== undefined ? (
                    <button
                      type="button"
                      className="lesson-link"
                      onClick={() => void openHandIn(scene, found.handIn)}
                    >
                      {found.by || 'No name'}
                    </button>
                  ) : (
                    found.by || 'No name'
                  )}
                </th>
                <td>{scene?.title ?? grade?.challenge}</td>
                {grade === null ? (
                  <td colSpan={6}>Waiting</td>
                ) : (
                  <Judged grade={grade} equal={equal.get(grade) ?? []} />
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function Judged({ grade, equal }: { grade: Grade; equal: readonly string[] }) {
  return (
    <>
      <td>
        <strong>{resultWords(grade)}</strong>
        {noteWords(grade) !== '' && <small>{noteWords(grade)}</small>}
      </td>
      <td>{goalWords(grade)}</td>
      <td>{grade.rule}</td>
      <td className="teach-number">{grade.goals.length === 0 ? '' : grade.actions}</td>
      <td className="teach-number">{grade.hints}</td>
      <td>{listed(equal)}</td>
    </>
  );
}
