// Lists the user's actions and their results, newest first. Clicking a row jumps to its time and offers “Why?”.

import { useState, type CSSProperties, type KeyboardEvent, type ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { Claim } from '../../../projections/explanations/narrator/narration.ts';
import { storyOf, type StoryRow } from '../../../projections/explanations/story/story.ts';
import { recordsBeforeStep } from '../../../projections/fold/whole-steps.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { showMoment } from '../../actions/show-moment.ts';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { itemSubject } from '../../../projections/explanations/actions/headline-subject.ts';
import { targetOf, type WhyTarget } from '../../state/selection/why-store.ts';
import { askWhy } from '../../actions/open-why.ts';
import { canUndo, undoAction } from '../../actions/undo.ts';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { Button } from '../../components/button.tsx';
import { unbroken } from '../../drawing/words.ts';
import { withCommandKey } from '../../navigation/keys.ts';
import {
  type Live,
  useIsPast,
  useLive,
  useLiveModel,
  usePastView,
} from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';
import { useBrokenInvariants } from '../../state/view/use-violations.ts';

const NO_CLAIMS: readonly Claim[] = [];

function useStory(claims = NO_CLAIMS): StoryRow[] {
  const broken = useBrokenInvariants();
  const scene = useScene();
  return useLiveModel(
    (world) =>
      storyOf(world, {
        broken,
        claims,
        perspectiveAt: (at, command) => perspectiveAt(scene, at, command),
      }),
    [broken, scene, claims],
  );
}

/** Only the rows for the user's actions have any `own` commands. */
const newestUserRow = (rows: readonly StoryRow[]): StoryRow | undefined =>
  rows.find(({ own }) => own.length > 0);

/**
 * Gives each row a key that survives the arrival of new rows and the loss of old ones, so that React leaves it alone. An
 * item's record cannot serve, because it changes whenever a repeat joins the item.
 */
function keysOf(rows: readonly StoryRow[]): string[] {
  const counts = new Map<string, number>();
  const oldestFirst = rows.toReversed().map(({ kind, record, item }) => {
    const name = item === undefined ? `${kind} ${record}` : `${item.type} ${item.action}`;
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return `${name} ${count}`;
  });
  return oldestFirst.toReversed();
}

/** Shows a row's moment. If a later row shares its instant, that moment ends before the later row's step. */
function showRow(live: Live, { at, record }: StoryRow, rows: readonly StoryRow[]): void {
  if (record === null) return showMoment(live, at);
  const next = rows.findLast((row) => row.at === at && (row.record ?? 0) > record)?.record ?? null;
  if (next === null) return showMoment(live, at);
  const beforeNext = recordsBeforeStep(live.session.kept(), next) - 1;
  return showMoment(live, at, Math.max(record, beforeNext));
}

/** Left and Right keep moving through time, so that the user can step on from a row's moment. */
function focusRowByArrows(event: KeyboardEvent<HTMLElement>): void {
  if (event.key === 'ArrowUp' || event.key === 'ArrowDown') focusByArrows('.story-moment')(event);
}

/** `claims` are the facts that the headline above already reports, which the list leaves out. */
export function StoryList({ claims }: { readonly claims?: readonly Claim[] }): ReactNode {
  const live = useLive();
  // Omit nothing while viewing the past, or a clicked row would vanish as soon as the headline repeated it.
  const rows = useStory(useIsPast() ? undefined : claims);
  const past = usePastView();
  const shownAt = past?.at ?? live.source.liveAt();
  const isLater = ({ at, record }: StoryRow): boolean =>
    past !== null && (at === past.at ? (record ?? 0) >= past.records : at > past.at);
  const [chosen, setChosen] = useState<number | null>(null);
  const [focused, setFocused] = useState<string | undefined>();
  const current =
    rows.find((row) => row.record === chosen && row.at === shownAt && !isLater(row)) ??
    rows.find((row) => past !== null && !isLater(row));
  const newest = newestUserRow(rows);
  const keys = keysOf(rows);
  // The rows share a Tab stop. It returns to the top, so that tabbing past the story does not scroll the headline away.
  const tabStop = keys.find((key) => key === focused) ?? keys[0];
  if (rows.length === 0) return <p className="panel-empty">{t('Nothing has happened yet.')}</p>;
  const clockLength = shortClock(Math.max(...rows.map(({ at }) => at))).length;
  const style = { '--clock-length': clockLength } as CSSProperties;
  return (
    <ol
      className="story"
      aria-label={t('Story')}
      style={style}
      onKeyDown={focusRowByArrows}
      onBlur={() => setFocused(undefined)}
    >
      {rows.map((row, i) => (
        <Row
          key={keys[i]}
          row={row}
          isCurrent={row === current}
          isLater={isLater(row)}
          isNewest={row === newest}
          isTabStop={keys[i] === tabStop}
          onFocus={() => setFocused(keys[i])}
          onChoose={() => {
            setChosen(row.record);
            showRow(live, row, rows);
          }}
        />
      ))}
    </ol>
  );
}

/** Shows only the latest action, to keep its “Undo” and “What if” buttons available when the full list is hidden. */
export function NewestAction(): ReactNode {
  const live = useLive();
  const rows = useStory();
  const row = newestUserRow(rows);
  return (
    <ol className="story newest-action" aria-label={t('Story')}>
      {row !== undefined && (
        <Row
          row={row}
          isCurrent={false}
          isNewest
          isTabStop
          onChoose={() => showRow(live, row, rows)}
        />
      )}
    </ol>
  );
}

interface RowProps {
  readonly row: StoryRow;
  /** Whether the cluster is being shown at this row's time. */
  readonly isCurrent: boolean;
  /** Whether this row happens after the moment that is being shown. */
  readonly isLater?: boolean;
  /** Whether this is the user's latest action. */
  readonly isNewest: boolean;
  readonly isTabStop: boolean;
  readonly onFocus?: () => void;
  readonly onChoose: () => void;
}

function subjectOf({ op, record, item }: StoryRow): WhyTarget | null {
  if (op !== null) return { type: 'operation', op };
  if (item === undefined) return record === null ? null : { type: 'event', key: `${record}` };
  const subject = itemSubject(item);
  return subject && targetOf(subject);
}

function Row({
  row,
  isCurrent,
  isLater,
  isNewest,
  isTabStop,
  onFocus,
  onChoose,
}: RowProps): ReactNode {
  const live = useLive();
  const { kind, at, text, own } = row;
  const firstCommand = own[0] && { at, command: own[0] };
  // A write's headline often replaces that of a catch-up at once, so its row is the lasting way to the reason.
  const subject = isCurrent || row.item?.type === 'caught-up' ? subjectOf(row) : null;
  const linkTabIndex = isTabStop || isNewest ? 0 : -1;
  return (
    <li
      data-kind={kind}
      data-later={isLater || undefined}
      aria-current={isCurrent || undefined}
      onFocus={onFocus}
    >
      {/* The text is outside the button, so that the links can share its last line. */}
      <button
        type="button"
        className="story-moment"
        tabIndex={isTabStop ? 0 : -1}
        aria-label={paragraph([shortClock(at), text])}
        onClick={onChoose}
      >
        <time>{shortClock(at)}</time>
      </button>
      <div>
        <span className="story-words" aria-hidden="true" onClick={onChoose}>
          {unbroken(text)}
        </span>
        <span className="story-links">
          {subject !== null && (
            <Button look="text" tabIndex={linkTabIndex} onClick={() => askWhy(live, subject)}>
              {t('Why?')}
            </Button>
          )}
          {firstCommand && isNewest && canUndo(live, own) && (
            <Button
              look="text"
              title={withCommandKey('Z')}
              onClick={({ detail }) => detail < 2 && void undoAction(live.session, firstCommand)}
            >
              {t('Undo')}
            </Button>
          )}
          {firstCommand && (isNewest || isCurrent) && (
            <Button
              look="text"
              tabIndex={linkTabIndex}
              onClick={() => openWhatIf(live.session, firstCommand)}
            >
              {t('What if')}
            </Button>
          )}
        </span>
      </div>
    </li>
  );
}
