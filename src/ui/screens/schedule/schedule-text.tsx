// The text field for a schedule. Invalid text gets its error highlighted, while the last valid schedule stays on screen.

import {
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ReactNode,
} from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { series } from '../../../projections/state/format.ts';
import { paperAnswers } from '../../../schedules/answers/paper-answers.ts';
import { readAs, readingNotes } from '../../../schedules/answers/reading-notes.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { readAnySchedule, type ScheduleParse } from '../../../schedules/notation/read-schedule.ts';
import type { Schedule } from '../../../schedules/notation/schedule.ts';
import { enterSchedule } from '../../actions/schedule-address.ts';
import { Ticked } from '../../components/ticked.tsx';
import { FIELDS } from '../../navigation/keys.ts';
import {
  saveHistoryNote,
  historyNote,
  routeNow,
  useNavigation,
} from '../../navigation/navigate.ts';
import { useHeldHeight } from '../../views/schedule/use-held-height.ts';
import { useKeptSchedule } from './own-schedules.ts';
import type { OpenSchedule } from './use-open-schedule.ts';

export interface TypedText {
  /** The field's text while it is invalid. Valid text is stored in the URL instead. */
  readonly draft: string | null;
  readonly type: (text: string) => void;
  /** Shows a schedule that was edited with the mouse, or reports why it is invalid. */
  readonly edit: (schedule: Schedule) => void;
}

/** The URL cannot hold invalid text, so a draft is saved in the browser's history entry to survive a reload. */
export function useTypedText(open: OpenSchedule): TypedText {
  const { text } = open;
  const keep = useKeptSchedule(open);
  const [saved, setSaved] = useState(() => {
    const { draft } = historyNote() as { readonly draft?: unknown };
    return typeof draft === 'string' ? { baseText: text, draft } : null;
  });
  if (saved !== null && saved.baseText !== text) setSaved(null);
  const draft = saved?.draft ?? null;
  useEffect(() => {
    const saveDraft = (): boolean =>
      routeNow().screen === 'schedule' && saveHistoryNote(draft === null ? {} : { draft });
    saveDraft();
    // Save the draft again after every navigation, because a URL change clears the state in the history entry.
    return useNavigation.subscribe(saveDraft);
  }, [draft]);
  const update = (typed: string, gesture?: unknown): void => {
    const isValid = typed === '' || readAnySchedule(typed).ok;
    setSaved(isValid ? null : { baseText: text, draft: typed });
    if (!isValid) return;
    keep({ text: typed, isTyped: gesture === 'typing' });
    enterSchedule({ text: typed }, gesture);
  };
  return {
    draft,
    type: (typed) => update(typed, 'typing'),
    edit: (schedule) => update(schedule.steps.length === 0 ? '' : printSchedule(schedule)),
  };
}

function remarkOn(read: ScheduleParse, { example, reading }: OpenSchedule): string {
  if (!read.ok)
    return paragraph([
      read.reason,
      reading === null ? null : t('The picture still shows the last good schedule.'),
    ]);
  // Other schedules have their answers above the headline, where an example tells its story.
  if (example === undefined) return '';
  const answers = series(paperAnswers(read.written).map(({ title }) => title.toLowerCase()));
  return t('As written: {answers}.', { answers });
}

/** Shows how Loom read the text, if that is not exactly as it was typed. */
export function ReadAs({
  open: { text, reading, example },
}: {
  readonly open: OpenSchedule;
}): ReactNode {
  const notes = useMemo(() => (reading === null ? [] : readingNotes(reading)), [reading]);
  const printed = reading === null ? '' : readAs(reading);
  const isChanged = printed !== '' && printed !== text.trim();
  // A drag rewrites the text in Loom's spelling. The table must not move under the pointer when that empties this line.
  const ref = useHeldHeight(!isChanged && reading !== null && example === undefined);
  return (
    <div ref={ref} className="schedule-read" role="status">
      {isChanged && (
        <span>
          {t('Read as')} <code>{printed}</code>{' '}
        </span>
      )}
      {paragraph(notes)}
    </div>
  );
}

export function ScheduleText({
  open,
  typed,
}: {
  readonly open: OpenSchedule;
  readonly typed: TypedText;
}): ReactNode {
  const id = useId();
  const { draft, type } = typed;
  const text = draft ?? open.text;
  const { reading, plan } = open;
  const read = useMemo(() => {
    if (draft !== null) return readAnySchedule(draft);
    return reading ?? (text === '' ? null : readAnySchedule(text, plan.edition));
  }, [text, draft, reading, plan.edition]);
  const failure = read?.ok === false ? read : null;
  const mark = useRef<HTMLElement>(null);
  const remark = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    mark.current?.scrollIntoView({ block: 'nearest' });
    if (failure !== null) remark.current?.scrollIntoView({ block: 'nearest' });
  }, [failure]);
  // Outside a field, pasting replaces the whole schedule.
  useEffect(() => {
    const paste = ({ target, clipboardData }: ClipboardEvent): void => {
      const pasted = clipboardData?.getData('text/plain') ?? '';
      if (pasted !== '' && !(target instanceof Element && target.closest(FIELDS))) type(pasted);
    };
    addEventListener('paste', paste);
    return () => removeEventListener('paste', paste);
  }, [type]);
  const { from = 0, to = 0 } = failure ?? {};
  return (
    <div className="schedule-text">
      <label htmlFor={id}>{t('As a textbook writes it')}</label>
      <div
        className="schedule-field"
        data-wrong={failure !== null || undefined}
        data-table={/\n.*(?:\t|\||  )/.test(text) || undefined}
      >
        <div>
          {/* This copy sits behind the field. It sets the field's height and shows the highlight. */}
          <p aria-hidden="true">
            {text.slice(0, from)}
            {failure && <mark ref={mark}>{text.slice(from, to)}</mark>}
            {`${text.slice(to)}\n`}
          </p>
          <textarea
            id={id}
            value={text}
            // Untranslated: this is a schedule.
            placeholder="r1(x) r2(x) w1(x) w2(x) c1 c2"
            aria-invalid={failure !== null}
            aria-describedby={`${id}-remark`}
            autoComplete="off"
            autoCapitalize="off"
            autoCorrect="off"
            spellCheck={false}
            onChange={({ target }) => type(target.value)}
          />
        </div>
      </div>
      <p ref={remark} id={`${id}-remark`} role="status" data-tone={failure ? 'fault' : 'plain'}>
        {read && <Ticked>{remarkOn(read, open)}</Ticked>}
      </p>
    </div>
  );
}
