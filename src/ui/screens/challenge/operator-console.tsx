// Renders the pd-ctl command line of an operator challenge. The user types or picks a command, and reads the response.

import { useLayoutEffect, useRef, useState, type FormEvent, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { useRealTime } from '../../actions/lesson/lesson-speed.ts';
import {
  addLine,
  lineHistoryOf,
  stepThrough,
  type PromptInput,
} from '../../actions/line-history.ts';
import { Button } from '../../components/button.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { operatorLines } from './operator-lines.ts';

/**
 * All drills share one command history. Each attempt has a new cluster, so a history per cluster would soon evict those
 * of the user's own clusters.
 */
const HISTORY_KEY = 'drills';

const typed = (text: string): PromptInput => ({ text, recalled: null });

export function OperatorConsole({ allow }: { allow: readonly string[] }) {
  const live = useLive();
  const groups = useModel((world) => operatorLines(world, allow), [allow]);
  const [prompt, setPrompt] = useState(typed(''));
  const line = prompt.text;
  const input = useRef<HTMLInputElement>(null);
  const [sentAt, setSentAt] = useState<number | null>(null);
  // Ignore any response from before this challenge opened, because it is about another cluster.
  const [staleReply] = useState(() => useViewer.getState().consoleResult);
  const reply = useViewer((viewer) =>
    viewer.consoleResult === staleReply ? null : viewer.consoleResult,
  );
  // Watch for PD's rejection separately, because it arrives after the console has accepted the line.
  const refusal = useModel(
    ({ pd: { refused } }) =>
      sentAt !== null && refused !== null && refused.at >= sentAt ? refused.reason : null,
    [sentAt],
  );
  const box = useRef<HTMLPreElement>(null);
  const [isLong, setLong] = useState(false);
  const [opened, setOpened] = useState<typeof reply>(null);
  const isOpen = reply !== null && opened === reply;
  useLayoutEffect(() => {
    const pre = box.current;
    if (pre === null) return;
    pre.scrollTop = 0;
    setLong(reply !== null && pre.scrollHeight > pre.clientHeight);
  }, [reply]);
  useRealTime();
  const send = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (line.trim() === '') return;
    addLine(HISTORY_KEY, line.trim());
    // The line stays selected, so that Enter repeats it and typing replaces it.
    setPrompt({ text: line, recalled: { back: 1, draft: '' } });
    input.current?.setSelectionRange(0, line.length);
    const { runTyped } = await import('../../actions/run-typed.ts');
    const answer = await runTyped(live, line, { showsAnswer: true });
    setSentAt(answer.ok && answer.kind === 'command' ? Math.floor(answer.at) * 1000 : null);
    if (answer.ok && answer.kind === 'command')
      setPrompt((now) => (now.text === line ? typed('') : now));
  };
  const browseHistory = (event: KeyboardEvent): void => {
    if (!['ArrowUp', 'ArrowDown'].includes(event.key) || event.nativeEvent.isComposing) return;
    event.preventDefault();
    setPrompt(
      stepThrough(lineHistoryOf(HISTORY_KEY), prompt, event.key === 'ArrowUp' ? 1 : -1) ?? prompt,
    );
  };
  return (
    <form className="operator-console" onSubmit={(event) => void send(event)}>
      <pre ref={box} role="status" aria-label={t('Answer (context: of a command)')} tabIndex={0}>
        {reply === null || reply.refused
          ? t('Type a command of pd-ctl, or pick one.')
          : `» ${reply.line}\n${refusal === null ? reply.answer : ''}`}
        {reply?.refused === false && refusal !== null && (
          <Ticked>{t('PD refused. {reason}', { reason: refusal })}</Ticked>
        )}
      </pre>
      {isLong && (
        <Button aria-expanded={isOpen} onClick={() => setOpened(isOpen ? null : reply)}>
          {isOpen ? t('Less') : t('More')}
        </Button>
      )}
      <select
        className="input"
        aria-label={t('Pick a command')}
        value=""
        onChange={({ target }) => setPrompt(typed(target.value))}
      >
        <option value="">{t('Pick')}</option>
        {groups.map(({ purpose, lines }) => (
          <optgroup key={purpose} label={purpose}>
            {lines.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </optgroup>
        ))}
      </select>
      <input
        ref={input}
        className="input"
        aria-label={t('Command')}
        // Untranslated: this is a console line.
        placeholder="store"
        autoCapitalize="off"
        autoComplete="off"
        spellCheck={false}
        value={line}
        onKeyDown={browseHistory}
        onChange={({ target }) => setPrompt(typed(target.value))}
      />
      <Button type="submit">{t('Send')}</Button>
    </form>
  );
}
