// Renders “Your last commands” above the palette's prompt: three short lines, an unread answer, or the whole log.

import { useEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { clearCommandLog, useCommandLog, type CommandLogEntry } from '../../actions/command-log.ts';
import { Ticked } from '../../components/ticked.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { copyText } from '../../platform/clipboard.ts';
import { useLive } from '../../state/cluster/live.ts';
import { Answer, useSummary, type Fill } from './command-answer.tsx';
import { PROMPT_ID } from './early-line.ts';
import { needsReading } from './use-line.ts';

const focusPrompt = (): void => document.getElementById(PROMPT_ID)?.focus();

export function LastCommands({ onFill }: { readonly onFill: Fill }): ReactNode {
  const { session } = useLive();
  const entries = useCommandLog().entries.filter((entry) => entry.session.deref() === session);
  const { phone } = useScreenKind();
  const [showsAll, setShowsAll] = useState(false);
  const newest = entries.at(-1);
  // Treat a response that arrived before the palette opened as already read.
  const [readId] = useState(newest?.answer === null ? undefined : newest?.id);
  const answer = newest?.id === readId ? null : (newest?.answer ?? null);
  const isUnread = answer !== null && needsReading(answer);
  const log = useRef<HTMLDivElement>(null);
  const scrollKey = [newest?.id, isUnread, showsAll, newest?.caused?.lines.length].join();
  useEffect(() => {
    const last = log.current?.lastElementChild;
    // Scroll to the start of the last entry, so that a long answer is read from the top.
    if (scrollKey !== '' && last instanceof HTMLElement) log.current?.scrollTo(0, last.offsetTop);
  }, [scrollKey]);
  if (newest === undefined) return null;
  const isExpanded = showsAll || isUnread;
  const shown = showsAll ? entries : entries.slice(isUnread || phone ? -1 : -3);
  const fill: Fill = (line) => {
    onFill(line);
    focusPrompt();
  };
  const clear = (): void => {
    clearCommandLog(session);
    setShowsAll(false);
    focusPrompt();
  };
  const toggleAll = (): void => {
    setShowsAll(!showsAll);
    if (!phone) focusPrompt();
  };
  const copyAll = (): void =>
    void copyText(log.current?.innerText ?? '', t('Your commands and their answers'));
  return (
    <section className="palette-past" aria-label={t('Your last commands')} data-all={showsAll}>
      <div className="palette-past-head">
        <h2>{t('Your last commands')}</h2>
        {isExpanded && (
          <button type="button" onClick={copyAll}>
            {t('Copy')}
          </button>
        )}
        {showsAll && (
          <button type="button" onClick={clear}>
            {t('Clear')}
          </button>
        )}
        <button type="button" onClick={toggleAll}>
          {showsAll ? t('Show fewer') : t('Show all')}
        </button>
      </div>
      <div
        className="palette-log"
        role="log"
        aria-label={t('Answers')}
        data-whole={isExpanded}
        tabIndex={isExpanded ? 0 : undefined}
        ref={log}
      >
        {shown.map((entry) =>
          isExpanded ? (
            <Answer key={entry.id} entry={entry} onFill={fill} />
          ) : (
            <EntrySummary key={entry.id} entry={entry} />
          ),
        )}
      </div>
    </section>
  );
}

function EntrySummary({ entry }: { readonly entry: CommandLogEntry }): ReactNode {
  const words = useSummary(entry);
  return (
    <p className="palette-brief">
      <code className="ellipsis">{entry.line}</code>{' '}
      <span className="ellipsis" data-refused={entry.answer?.ok === false}>
        <Ticked>{words}</Ticked>
      </span>
    </p>
  );
}
