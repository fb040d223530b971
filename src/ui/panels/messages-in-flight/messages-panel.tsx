// Lists the messages in flight, so that the user can select one without having to click a moving target. Held messages
// come first, and recent losses come last, with their reasons.

import type { KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { isHolding } from '../../../projections/topics/network/active-faults.ts';
import type { Command } from '../../../sim/command.ts';
import { EntityButtons } from '../action-bar/entity-buttons.tsx';
import { messageList, type MessageRow } from './message-model.ts';
import { issueAll, applyTool } from '../../actions/apply-tool.ts';
import { Button } from '../../components/button.tsx';
import { showSelection } from '../../state/selection/panels.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import { useLive, useModel, useSessionState } from '../../state/cluster/live.ts';
import { PanelFrame } from '../job-frame/panel-frame.tsx';

const HOLD_ALL: Command = { type: 'hold-kind', kind: null, from: null, to: null };
const RELEASE_ALL: Command = { type: 'release', message: null };

/** Moves the focus between rows with the Up and Down keys. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined || !(event.target as Element).matches('.message-row')) return;
  event.preventDefault();
  event.stopPropagation();
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('.message-row')];
  const at = buttons.findIndex((button) => button === document.activeElement);
  buttons[Math.min(buttons.length - 1, Math.max(0, at + step))]?.focus();
}

export function MessagesPanel() {
  const live = useLive();
  const { rows, more } = useModel(messageList);
  const holding = useModel(isHolding);
  const { playing } = useSessionState();
  const hold = (
    <Button look="plain small" onClick={() => issueAll(live, [holding ? RELEASE_ALL : HOLD_ALL])}>
      {holding ? t('Release all') : t('Hold all')}
    </Button>
  );
  return (
    <PanelFrame title={t('Messages in flight')} controls={hold}>
      {rows.length === 0 && (
        <p className="job-note">
          {playing
            ? t('No message is in flight right now.')
            : t('No message is in flight right now. Step forward, and some will be.')}
        </p>
      )}
      <ul aria-label={t('Choose a message')} onKeyDown={moveFocus}>
        {rows.map((row, i) => (
          <Row key={`${row.id} ${row.state === 'lost'}`} row={row} first={i === 0} />
        ))}
      </ul>
      {more > 0 && (
        <p className="panel-empty">
          {t('{more, plural, one {# more message is} other {# more messages are}} in flight.', {
            more,
          })}
        </p>
      )}
    </PanelFrame>
  );
}

/** Focuses the first row when the list is opened with the keyboard. */
const takeFocus = (element: HTMLButtonElement | null) => {
  if (document.activeElement === document.body) element?.focus();
};

function Row({ row, first }: { row: MessageRow; first: boolean }) {
  const live = useLive();
  const chosen = useViewer(
    ({ selection }) => selection?.type === 'message' && selection.id === row.id,
  );
  const { id, name, route, label, status, state } = row;
  return (
    <li>
      <button
        type="button"
        className="job-row message-row"
        data-message={id}
        data-state={state}
        aria-pressed={chosen}
        ref={first ? takeFocus : undefined}
        onClick={({ shiftKey }) => {
          if (applyTool(live, { type: 'message', id }, shiftKey)) return;
          live.session.stop();
          select({ type: 'message', id, isInList: true });
        }}
      >
        <strong>{name}</strong> <span className="message-row-way">{route}</span>
        <span className="message-row-label">{label}</span>
        <span className="message-row-status">{status}</span>
      </button>
      {chosen && (
        <div className="message-row-buttons">
          <EntityButtons entity={{ type: 'message', id }} />
          <Button look="text" onClick={showSelection}>
            {t('Details')}
          </Button>
        </div>
      )}
    </li>
  );
}
