// Renders one entry of the palette's log: a command, its answer and its first consequences.

import { useEffect, type ReactNode } from 'react';
import { advised, verbOf } from '../../../lab/console/all.ts';
import type { RunAnswer } from '../../../lab/verbs/answers.ts';
import { t } from '../../../language/translate.ts';
import { commandText } from '../../../projections/topics/commands/all.ts';
import { givenAlone } from '../../../projections/topics/commands/given.ts';
import { clock } from '../../../projections/state/format.ts';
import { Consequences } from '../../../projections/explanations/triggers/consequences.ts';
import {
  asSentence,
  lineKey,
  lineText,
  type Line,
} from '../../../projections/topics/wording/line.ts';
import { historyOf, updateEntry, type LogEntry } from '../../actions/command-log.ts';
import { outcomeOf } from '../../../projections/topics/clients/operation-words.ts';
import { WhyAnswerView } from '../../panels/why/why-answer.tsx';
import { copyMoment, embedMoment } from '../../actions/lesson/share.ts';
import { Button } from '../../components/button.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { addressOf, usePublicAddress } from '../../platform/public-address.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { useInSceneVoice } from '../../state/lesson/scene-lines.ts';
import { HelpGroups, HelpVerb } from './help-answer.tsx';

export type Fill = (line: string) => void;

type CommandAnswer = Extract<RunAnswer, { kind: 'command' }>;

const commandIn = ({ answer }: LogEntry): CommandAnswer | null =>
  answer?.ok === true && answer.kind === 'command' ? answer : null;

/** The outcome of the entry's operation, once known. It is saved in the entry, so that it outlives the operation. */
function useOutcome(entry: LogEntry): string | null {
  const { session, source } = useLive();
  const { id, history } = entry;
  const command = commandIn(entry);
  const op = command?.background === true ? null : (command?.op ?? null);
  const now = useModel(
    (world) => (historyOf(session) === history ? outcomeOf(world, op) : null),
    [op, session, history],
  );
  useEffect(() => {
    if (now !== null && source.looking === null) updateEntry(id, { words: now });
  }, [id, now, source]);
  return now;
}

/** Collects the command's consequences while the entry is on screen. The entry keeps them after its journal is gone. */
function useConsequences(entry: LogEntry): void {
  const { session, source } = useLive();
  const { id, history, caused } = entry;
  const record = caused?.done === true ? undefined : commandIn(entry)?.record;
  useEffect(() => {
    if (record === undefined) return undefined;
    const what = new Consequences(record);
    const look = (): void => {
      if (historyOf(session) !== history || what.done) return;
      const isNew = what.look(source.told());
      const { own, lines, done } = what;
      if (isNew || done) updateEntry(id, { caused: { own, lines: [...lines], done } });
    };
    look();
    return source.subscribe(look);
  }, [session, source, id, history, record]);
}

const NO_LINES: readonly Line[] = [];

/** A one-line summary of the answer. */
export function useBrief(entry: LogEntry): string {
  const outcome = useOutcome(entry);
  useConsequences(entry);
  const [own] = useInSceneVoice(entry.caused?.own ? [entry.caused.own] : NO_LINES);
  const { cluster } = useLive().session.state();
  const isRuleSecret = useScene(isCaseOpen);
  const { answer, words } = entry;
  const given = commandIn(entry);
  if (answer === null) return '…';
  if (outcome !== null) return outcome;
  if (given === null || (given.op !== null && words !== '')) return words.split('\n')[0] ?? '';
  if (own !== undefined && given.op === null) return asSentence(lineText(own));
  const text = commandText(givenAlone(given.command, cluster ?? undefined), {
    actor: 'you',
    isRuleSecret,
  });
  return text === null
    ? t('Given at {time} s.', { time: clock(given.at * 1000) })
    : asSentence(text);
}

interface Props {
  readonly entry: LogEntry;
  readonly onFill: Fill;
}

export function Answer({ entry, onFill }: Props): ReactNode {
  const { line } = entry;
  const meant = commandIn(entry)?.line ?? line;
  return (
    <div className="palette-entry">
      <p className="palette-typed">
        <code>{line}</code>
        {meant !== line.replace(/\s*&$/, '') && meant !== line && <span> = {meant}</span>}
      </p>
      <Told entry={entry} onFill={onFill} />
    </div>
  );
}

function Told({ entry, onFill }: Props): ReactNode {
  const { answer, words } = entry;
  if (answer === null) return <p className="palette-told">…</p>;
  if (!answer.ok)
    return (
      <p className="palette-told" data-refused>
        <Ticked>{answer.reason}</Ticked>
      </p>
    );
  if (answer.kind === 'command') return <Caused entry={entry} answer={answer} />;
  if (answer.kind === 'link') return <LinkAnswer {...answer} />;
  if (answer.kind !== 'text') return <p className="palette-told">{words}</p>;
  const { look, text } = answer;
  if (look?.type === 'why') return <WhyAnswerView answer={look.answer} />;
  if (look?.type === 'help') {
    const known = verbOf(look.word?.toLowerCase() ?? '');
    const verb = known && advised(known);
    if (look.word === null) return <HelpGroups onFill={onFill} />;
    if (verb !== null) return <HelpVerb verb={verb} onFill={onFill} />;
  }
  return <pre className="palette-told">{text}</pre>;
}

function Caused({ entry, answer }: { entry: LogEntry; answer: CommandAnswer }): ReactNode {
  const brief = useBrief(entry);
  const { own = null, lines = NO_LINES } = entry.caused ?? {};
  const hasOwn = answer.op === null && own !== null;
  const told = useInSceneVoice(hasOwn ? [own, ...lines] : lines);
  return (
    <>
      {!hasOwn && <p className="palette-told">{brief}</p>}
      {told.map((line) => (
        <p key={lineKey(line)} className="palette-told">
          <time>{clock(line.at)}</time> {lineText(line)}
        </p>
      ))}
      {answer.note !== undefined && <p className="palette-told">{answer.note}</p>}
    </>
  );
}

function LinkAnswer({ fragment, moment }: { fragment: string; moment: number }): ReactNode {
  usePublicAddress();
  const time = clock(moment * 1000);
  return (
    <div className="palette-told palette-link">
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
