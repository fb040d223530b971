// The console's answers: a log that can be scrolled and copied, beside each command what it caused first. Lines of help can
// be clicked into the console.

import { useEffect, useRef } from 'react';
import { Button } from '../../kit/button.tsx';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { exampleNow, GROUPS, verbOf, whatOf, type NamedVerb } from '../../../lab/console/all.ts';
import { Consequences } from '../../../projections/triggers/consequences.ts';
import { clock } from '../../../projections/state/format.ts';
import { lineKey, lineText, type Line } from '../../../projections/wording/line.ts';
import { copy } from '../../platform/copy.ts';
import { useLive, useModel } from '../../world/live.ts';
import { addressOf } from '../../actions/page-link.ts';
import { usePublicAddress } from '../../platform/public-address.ts';
import { copyMoment } from '../../player/share.ts';
import { clearLog, keepWith, openConsole, type LogEntry } from './console-log.ts';
import { WhyAnswerView } from './why-answer.tsx';
import { outcomeOf } from './operation-words.ts';

type Fill = (line: string) => void;

export function ConsoleOutput({ entries, onFill }: { entries: readonly LogEntry[]; onFill: Fill }) {
  const log = useRef<HTMLDivElement>(null);
  const newest = entries.at(-1);
  const reached =
    newest === undefined
      ? ''
      : `${newest.id} ${newest.answer !== null} ${newest.caused?.lines.length ?? 0}`;
  useEffect(() => {
    const element = log.current;
    if (element === null || reached === '') return;
    // Long answers are read from their beginning.
    const last = element.lastElementChild as HTMLElement | null;
    element.scrollTop = last === null ? 0 : last.offsetTop - element.offsetTop;
  }, [reached]);
  const copyAnswers = () =>
    void copy({ text: log.current?.innerText ?? '', title: 'Console answers' });
  return (
    <section className="console-out" aria-label="Console answers">
      <div className="console-out-head">
        <Button look="text" onClick={copyAnswers}>
          Copy
        </Button>
        <Button look="text" onClick={clearAnswers}>
          Clear
        </Button>
      </div>
      <div className="console-log" role="log" aria-label="Answers" tabIndex={0} ref={log}>
        {entries.map((entry) => (
          <Entry key={entry.id} entry={entry} onFill={onFill} />
        ))}
      </div>
    </section>
  );
}

/** The button goes with the answers: the line has the focus then. */
function clearAnswers(): void {
  clearLog();
  openConsole();
}

function Entry({ entry, onFill }: { entry: LogEntry; onFill: Fill }) {
  const { line, answer } = entry;
  return (
    <div className="console-entry">
      <p className="console-typed">
        <code>{line}</code>
        {answer?.ok === true &&
          answer.kind === 'command' &&
          answer.line !== line.replace(/\s*&$/, '') && (
            <span className="console-meant"> = {answer.line}</span>
          )}
      </p>
      {answer === null ? (
        <p className="console-words">…</p>
      ) : (
        <Answer answer={answer} entry={entry} onFill={onFill} />
      )}
    </div>
  );
}

interface AnswerProps {
  readonly answer: RunAnswer;
  readonly entry: LogEntry;
  readonly onFill: Fill;
}

function Answer({ answer, entry, onFill }: AnswerProps) {
  const { words } = entry;
  if (!answer.ok) return <p className="console-words console-refused">{words}</p>;
  if (answer.kind === 'text' && answer.look?.type === 'help') {
    const { word } = answer.look;
    if (word === null) return <HelpGroups words={answer.text} onFill={onFill} />;
    const verb = verbOf(word.toLowerCase());
    if (verb !== null) return <HelpVerb verb={verb} onFill={onFill} />;
  }
  if (answer.kind === 'text' && answer.look?.type === 'why')
    return <WhyAnswerView answer={answer.look.answer} />;
  // The stage shows it, and has to be seen.
  if (answer.kind === 'text' && answer.look !== undefined && answer.look.type !== 'versions')
    return <p className="console-words">{words}</p>;
  if (answer.kind === 'text') return <pre className="console-words">{answer.text}</pre>;
  if (answer.kind === 'link') return <LinkAnswer {...answer} />;
  if (answer.kind !== 'command') return <p className="console-words">{words}</p>;
  const waits = answer.op !== null && answer.background !== true;
  const own = answer.op === null ? (entry.caused?.own ?? null) : null;
  return (
    <>
      {waits && <Outcome entry={entry} op={answer.op} />}
      {!waits && own === null && <p className="console-words">{words}</p>}
      {!waits && own !== null && <Moment line={own} />}
      {answer.note !== undefined && <p className="console-words">{answer.note}</p>}
      <CausedLines entry={entry} record={answer.record} />
    </>
  );
}

/** The operation's end, when it comes; from then on it stays, however old it gets. */
function Outcome({ entry, op }: { entry: LogEntry; op: number }) {
  const { source } = useLive();
  const { id, history } = entry;
  const now = useModel(
    (world) => (source.history === history ? outcomeOf(world, op) : null),
    [op, source, history],
  );
  useEffect(() => {
    if (now !== null && source.looking === null) keepWith(id, { words: now });
  }, [id, now, source]);
  return <p className="console-words">{now ?? entry.words}</p>;
}

const Moment = ({ line }: { line: Line }) => (
  <p className="console-words">
    <time className="console-time">{clock(line.at)}</time> {lineText(line)}
  </p>
);

/** What the command caused first, as it comes; it stays when its journal has gone. */
function CausedLines({ entry, record }: { entry: LogEntry; record: number }) {
  const { source } = useLive();
  const { id, history, caused } = entry;
  const isDone = caused?.done ?? false;
  useEffect(() => {
    const what = new Consequences(record);
    let end = () => {};
    const look = () => {
      if (source.history !== history) return end();
      const found = what.look(source.told());
      if (found || what.done)
        keepWith(id, { caused: { own: what.own, lines: [...what.lines], done: what.done } });
      if (what.done) end();
    };
    if (isDone) return end;
    end = source.subscribe(look);
    look();
    return () => end();
  }, [source, id, history, record, isDone]);
  return caused?.lines.map((line) => <Moment key={lineKey(line)} line={line} />);
}

function LinkAnswer({ fragment, moment }: { fragment: string; moment: number }) {
  usePublicAddress();
  const address = addressOf(fragment);
  return (
    <p className="console-words">
      This link opens the cluster at {clock(moment * 1000)}&nbsp;s, with time stopped.{' '}
      <Button look="small" onClick={() => void copyMoment(fragment, moment * 1000, 'note')}>
        Copy the link
      </Button>
      <code className="console-address">{address}</code>
    </p>
  );
}

function HelpVerb({ verb, onFill }: { verb: NamedVerb; onFill: Fill }) {
  const { source } = useLive();
  const lines = [...(verb.before ?? []), exampleNow(verb, source.world)];
  return (
    <div className="console-words">
      <p>
        <code>{verb.usage}</code>
      </p>
      <p>{whatOf(verb)}</p>
      {verb.aliases.length > 0 && <p>Also: {verb.aliases.join(', ')}</p>}
      <p className="console-examples">
        {lines.map((line) => (
          <Example key={line} line={line} shown={line} onFill={onFill} />
        ))}
      </p>
    </div>
  );
}

function HelpGroups({ words, onFill }: { words: string; onFill: Fill }) {
  const { source } = useLive();
  return (
    <div className="console-words">
      {GROUPS.map(({ title, verbs }) => (
        <div key={title()} className="console-group">
          <h4>{title()}</h4>
          <p className="console-examples">
            {verbs.map((verb) => (
              <Example
                key={verb.word}
                line={exampleNow(verb, source.world)}
                shown={verb.word}
                means={verb.what()}
                onFill={onFill}
              />
            ))}
          </p>
        </div>
      ))}
      {words
        .split('\n')
        .slice(-2)
        .map((line) => (
          <p key={line}>{line}</p>
        ))}
    </div>
  );
}

function Example({
  line,
  shown,
  means,
  onFill,
}: {
  line: string;
  shown: string;
  means?: string;
  onFill: Fill;
}) {
  return (
    <button
      type="button"
      className="console-example"
      title={means === undefined ? 'Put this command into the console' : `${means}\n${line}`}
      onClick={() => onFill(line)}
    >
      {shown}
    </button>
  );
}
