// Shows a notice when the cluster switches to another history (a branch of its timeline), with a button to go back.

import type { Session } from '../../browser/protocol/session-types.ts';
import type { Switched } from '../../lab/histories/histories.ts';
import { historyName } from '../../lab/histories/history.ts';
import type { Read } from '../../lab/recording/recording-format.ts';
import { paragraph, t } from '../../language/translate.ts';
import { shortClock } from '../../projections/state/format.ts';
import { showNotice } from '../platform/notices.ts';
import { REFUSED } from '../state/selection/viewer-store.ts';
import { isCaseOpen, useScene } from '../state/lesson/scene-store.ts';

type SwitchKind = 'begun' | 'opened' | 'undone';

function undoneWords({ left, dropped, undoneStep }: Switched): string {
  // Omit the undone command while the broken rule is secret. Only its text is stored, and that may name the rule.
  if (isCaseOpen(useScene.getState())) return t('Undone. It never happened.');
  return paragraph([
    t('Undone: {line}. It never happened.', { line: undoneStep ?? left.undone ?? '' }),
    dropped[0] === undefined
      ? null
      : t(
          '{count, plural, one {# later command} other {# later commands}} no longer applied: {first}',
          { count: dropped.length, first: dropped[0] },
        ),
  ]);
}

function switchWords(kind: SwitchKind, switched: Switched): string {
  const history = historyName(switched.history);
  if (kind === 'undone') return undoneWords(switched);
  if (kind === 'opened') return t('You are in {history}.', { history });
  return t('{history} begins at {time}\u00a0s. {left} is kept.', {
    history,
    time: shortClock(switched.history.from ?? 0),
    left: historyName(switched.left),
  });
}

export function noteSwitch(session: Session, kind: SwitchKind, switched: Switched): void {
  const { history, left } = switched;
  const label =
    kind === 'undone' ? t('Redo') : t('Back to {history}', { history: historyName(left) });
  const goBack = () => openHistory(session, left.number);
  const undo = async () => noteDone(session, 'undone', await session.histories.undo());
  const more =
    kind === 'undone' ? [{ label: t('The one before, too'), run: () => void undo() }] : [];
  showNotice({
    text: switchWords(kind, switched),
    icon: kind === 'undone' ? 'undo' : 'branch',
    buttons: history === left ? [] : [{ label, run: () => void goBack() }, ...more],
  });
}

/** Reports the result of a history switch, including a refusal. */
export function noteDone(session: Session, kind: SwitchKind, done: Read<Switched>): void {
  if (done.ok) noteSwitch(session, kind, done);
  else showNotice({ text: done.reason, ...REFUSED });
}

export const openHistory = async (session: Session, number: number): Promise<void> =>
  noteDone(session, 'opened', await session.histories.open(number));
