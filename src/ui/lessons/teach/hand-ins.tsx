// Hand-ins: a teacher drops links and files, and sees who has solved which challenge, and how.

import {
  memo,
  useRef,
  useState,
  type ChangeEvent,
  type ClipboardEvent,
  type DragEvent,
} from 'react';
import {
  equalRuns,
  goalWords,
  gradesAsSpreadsheet,
  noteWords,
  resultWords,
  type Grade,
} from '../../../grading/grade.ts';
import { sourceWords } from '../../../grading/submission.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { listed, plural } from '../../../projections/state/format.ts';
import { Button } from '../../kit/button.tsx';
import { offerFile } from '../../session/say-done.ts';
import { TeachBar } from '../learn/learn-bar.tsx';
import { knownChallenges } from '../../player/known-scenes.ts';
import { useOwnScenes } from '../../player/own-scenes.ts';
import { openHandIn } from '../../player/scene-player.ts';
import { sourcesOfDrop, sourcesOfFiles } from '../../player/dropped-files.ts';
import { reportFailure } from '../../session/viewer-store.ts';
import {
  addHandIns,
  clearHandIns,
  pasted,
  useHandIns,
  type HandedIn,
} from '../../player/hand-in-store.ts';

/** React’s types lack the attribute that lets an input choose a folder. */
const WHOLE_FOLDER = { webkitdirectory: '' };

export function HandIns() {
  const { runs, taken, repeated, reading } = useHandIns();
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
        {reading > 0 && <p role="status">Reading what you added.</p>}
        {repeated > 0 && (
          <p role="status">
            {plural(repeated, 'submission was', 'submissions were')} in the table already, from a
            file of the same name.
          </p>
        )}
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

const saveTable = (runs: readonly HandedIn[]): void =>
  offerFile(gradesAsSpreadsheet(gradesOf(runs)), 'hand-ins.csv', 'text/csv');

const add = (sources: Parameters<typeof addHandIns>[0]): void =>
  void addHandIns(sources).catch(reportFailure);

/** Links are pasted or dropped as text, files and folders are dropped or chosen. */
function Inbox() {
  const [over, setOver] = useState(false);
  const [text, setText] = useState('');
  const input = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  const take = (links: string) => {
    if (links.trim() !== '') add([pasted(links)]);
    setText('');
  };
  const onDrop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    const data = event.dataTransfer;
    if (data.files.length > 0) add(sourcesOfDrop(data));
    else take(textIn(data));
  };
  const onPaste = (event: ClipboardEvent) => {
    event.preventDefault();
    const data = event.clipboardData;
    // A spreadsheet also puts a picture of the copied cells on the clipboard.
    const isFiles = data.files.length > 0 && !data.types.includes('text/html');
    if (isFiles) add(sourcesOfDrop(data));
    else take(textIn(data));
  };
  const onChosen = ({ target }: ChangeEvent<HTMLInputElement>) => {
    add(sourcesOfFiles(target.files ?? []));
    target.value = '';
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
        placeholder="Paste links here, one or many, with any text around them. Or drop files, a folder, a zip or a table."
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
        <Button icon="upload" onClick={() => folder.current?.click()}>
          Choose a folder
        </Button>
        <input ref={input} type="file" hidden multiple onChange={onChosen} />
        <input ref={folder} type="file" hidden {...WHOLE_FOLDER} onChange={onChosen} />
      </div>
    </div>
  );
}

/** A link that was copied from a page may show other words, and have its address only in the HTML. */
function textIn(data: DataTransfer): string {
  const plain = data.getData('text');
  const html = data.getData('text/html');
  return !plain.includes('#m=') && html.includes('#m=') ? html : plain;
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
          {runs.map((run, i) => (
            <Row
              key={i}
              run={run}
              scene={scenes.find(({ id }) => id === run.grade?.challenge)}
              equal={listed(equal.get(run.grade ?? undefined) ?? [])}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface RowProps {
  readonly run: HandedIn;
  readonly scene: Scene | undefined;
  readonly equal: string;
}

const Row = memo(function Row({ run: { found, grade }, scene, equal }: RowProps) {
  return (
    <tr data-result={grade?.result}>
      <th scope="row">
        {found.ok && scene !== undefined ? (
          <button
            type="button"
            className="lesson-link"
            onClick={() => openHandIn(scene, found.handIn)}
          >
            {found.by || 'No name'}
          </button>
        ) : (
          found.by || 'No name'
        )}
        {found.origin !== undefined && <small>{sourceWords(found.origin)}</small>}
      </th>
      <td>{scene?.title ?? grade?.challenge}</td>
      {grade === null ? <td colSpan={6}>Waiting</td> : <Judged grade={grade} equal={equal} />}
    </tr>
  );
});

function Judged({ grade, equal }: { grade: Grade; equal: string }) {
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
      <td>{equal}</td>
    </>
  );
}
