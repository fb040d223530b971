// Renders one entry of the command palette's log: a command, its response and its first effects.

import { useEffect, type ReactNode } from 'react';
import { advised, verbOf } from '../../../lab/console/all.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { t } from '../../../language/translate.ts';
import { commandText } from '../../../projections/topics/commands/command-words.ts';
import { issuedAlone } from '../../../projections/topics/commands/issued-command.ts';
import { clock } from '../../../projections/state/format.ts';
import { Consequences } from '../../../projections/explanations/triggers/consequences.ts';
import {
  asSentence,
  lineKey,
  lineText,
  type ListLine,
} from '../../../projections/topics/wording/line.ts';
import { historyOf, updateEntry, type CommandLogEntry } from '../../actions/command-log.ts';
import { operationSentence } from '../../../projections/topics/clients/operation-words.ts';
import { WhyAnswerView } from '../../panels/why/why-details.tsx';
import { copyMoment, embedMoment } from '../../actions/lesson/share.ts';
import { Button } from '../../components/button.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { addressOf, usePublicAddress } from '../../platform/public-address.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { useLinesForScene } from '../../state/lesson/scene-lines.ts';
import { HelpGroups, HelpVerb } from './help-answer.tsx';

/** Puts a line into the palette's prompt. */
export type Fill = (line: string) => void;

type Issued = Extract<RunAnswer, { kind: 'command' }>;

const commandIn = ({ answer }: CommandLogEntry): Issued | null =>
  answer?.ok === true && answer.kind === 'command' ? answer : null;

/** The outcome of the entry's operation, once known. It is saved in the entry, so that it outlives the operation. */
function useOutcome(entry: CommandLogEntry): string | null {
  const { session, source } = useLive();
  const { id, history } = entry;
  const command = commandIn(entry);
  const op = command?.background === true ? null : (command?.op ?? null);
  const outcome = useModel(
    (world) => (historyOf(session) === history ? operationSentence(world, op) : null),
    [op, session, history],
  );
  useEffect(() => {
    if (outcome !== null && source.looking === null) updateEntry(id, { words: outcome });
  }, [id, outcome, source]);
  return outcome;
}

/** Collects the command's consequences into `entry.caused` while it is on screen, so that they outlive the journal. */
function useConsequences(entry: CommandLogEntry): void {
  const { session, source } = useLive();
  const { id, history, caused } = entry;
  const record = caused?.done === true ? undefined : commandIn(entry)?.record;
  useEffect(() => {
    if (record === undefined) return undefined;
    const consequences = new Consequences(record);
    const collect = (): void => {
      if (historyOf(session) !== history || consequences.done) return;
      const isNew = consequences.scan(source.eventIndex());
      const { commandLine, lines, done } = consequences;
      if (isNew || done) updateEntry(id, { caused: { commandLine, lines: [...lines], done } });
    };
    collect();
    return source.subscribe(collect);
  }, [session, source, id, history, record]);
}

const NO_LINES: readonly ListLine[] = [];

/** Returns a one-line summary of a command's result. */
export function useSummary(entry: CommandLogEntry): string {
  const outcome = useOutcome(entry);
  useConsequences(entry);
  const [ownLine] = useLinesForScene(
    entry.caused?.commandLine ? [entry.caused.commandLine] : NO_LINES,
  );
  const { cluster } = useLive().session.state();
  const isRuleSecret = useScene(isCaseOpen);
  const { answer, words } = entry;
  const issued = commandIn(entry);
  if (answer === null) return '…';
  if (outcome !== null) return outcome;
  if (issued === null || (issued.op !== null && words !== '')) return words.split('\n')[0] ?? '';
  if (ownLine !== undefined && issued.op === null) return asSentence(lineText(ownLine));
  const perspective = { actor: 'you', isRuleSecret } as const;
  const text = commandText(issuedAlone(issued.command, cluster ?? undefined), perspective);
  return text === null
    ? t('Given at {time} s.', { time: clock(issued.at * 1000) })
    : asSentence(text);
}

interface Props {
  readonly entry: CommandLogEntry;
  readonly onFill: Fill;
}

export function Answer({ entry, onFill }: Props): ReactNode {
  const { line } = entry;
  const parsed = commandIn(entry)?.line ?? line;
  return (
    <div className="palette-entry">
      <p className="palette-typed">
        <code>{line}</code>
        {parsed !== line.replace(/\s*&$/, '') && parsed !== line && <span> = {parsed}</span>}
      </p>
      <AnswerBody entry={entry} onFill={onFill} />
    </div>
  );
}

function AnswerBody({ entry, onFill }: Props): ReactNode {
  const { answer, words } = entry;
  if (answer === null) return <p className="palette-result">…</p>;
  if (!answer.ok)
    return (
      <p className="palette-result" data-refused>
        <Ticked>{answer.reason}</Ticked>
      </p>
    );
  if (answer.kind === 'command') return <CommandEffects entry={entry} answer={answer} />;
  if (answer.kind === 'link') return <LinkAnswer {...answer} />;
  if (answer.kind !== 'text') return <p className="palette-result">{words}</p>;
  const { look, text } = answer;
  if (look?.type === 'why') return <WhyAnswerView answer={look.answer} />;
  if (look?.type === 'help') {
    const known = verbOf(look.word?.toLowerCase() ?? '');
    const verb = known && advised(known);
    if (look.word === null) return <HelpGroups onFill={onFill} />;
    if (verb !== null) return <HelpVerb verb={verb} onFill={onFill} />;
  }
  return <pre className="palette-result">{text}</pre>;
}

function CommandEffects({ entry, answer }: { entry: CommandLogEntry; answer: Issued }): ReactNode {
  const summary = useSummary(entry);
  const { commandLine = null, lines = NO_LINES } = entry.caused ?? {};
  const describesCommand = answer.op === null && commandLine !== null;
  const narrated = useLinesForScene(describesCommand ? [commandLine, ...lines] : lines);
  return (
    <>
      {!describesCommand && <p className="palette-result">{summary}</p>}
      {narrated.map((line) => (
        <p key={lineKey(line)} className="palette-result">
          <time>{clock(line.at)}</time> {lineText(line)}
        </p>
      ))}
      {answer.note !== undefined && <p className="palette-result">{answer.note}</p>}
    </>
  );
}

function LinkAnswer({ fragment, moment }: { fragment: string; moment: number }): ReactNode {
  usePublicAddress();
  const time = clock(moment * 1000);
  return (
    <div className="palette-result palette-link">
      <p>{t('This link opens the cluster at {time} s, with time stopped.', { time })}</p>
      <Button look="small" onClick={() => void copyMoment(fragment, moment * 1000, 'note')}>
        {t('Copy the link')}
      </Button>
      <Button look="small" onClick={() => embedMoment(fragment, moment * 1000)}>
        {t('Copy embed code')}
      </Button>
      <code>{addressOf(fragment)}</code>
    </div>
  );
}
