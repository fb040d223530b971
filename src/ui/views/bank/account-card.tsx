// An account: its key, what is stored, what waits, and who holds it. A click opens its versions; dragged onto another one it
// becomes a transfer between the two.

import { memo, useRef, type PointerEvent } from 'react';
import { lengthInLetters } from '../../../language/text-width.ts';
import { placeOf } from '../../drawing/place.ts';
import type { Box } from '../../drawing/geometry.ts';
import { select, setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import type { BankLook } from './bank-layout.ts';
import type { AccountModel } from '../../state/cluster/bank-model.ts';
import { useIsAhead } from '../../state/lesson/scene-store.ts';

interface AccountProps {
  readonly account: AccountModel;
  readonly box: Box;
  readonly look: BankLook;
}

export const AccountCard = memo(function AccountCard({ account, box, look }: AccountProps) {
  const { key, name, value, waiting, aside, state, ariaLabel } = account;
  const chosen = useViewer(({ selection }) => selection?.type === 'key' && selection.key === key);
  const drag = useDrag(key);
  const role = look === 'large' ? account.role : account.shortRole;
  const hasRole = !useIsAhead('mark:primary') && role !== null;
  const foot = look === 'large' ? account.foot : account.shortFoot;
  return (
    <button
      type="button"
      className="account"
      data-state={state}
      data-account={key}
      data-key={key}
      data-names={account.isPrimary ? 'mark:primary' : undefined}
      aria-pressed={chosen}
      aria-label={ariaLabel}
      style={placeOf(box)}
      {...drag}
    >
      <span className="account-head">
        <strong>{name}</strong>
        {hasRole && <span className="account-role">{role}</span>}
      </span>
      <span className="account-money">
        <span className="account-value" data-long={lengthInLetters(value) > 4}>
          {value}
        </span>
        {waiting !== null && <span className="account-waiting">{waiting}</span>}
        {aside !== null && <span className="account-aside">{aside}</span>}
      </span>
      <span className="account-foot">
        <StateMark state={state} />
        {foot}
      </span>
    </button>
  );
});

/** Diamond: locked. Tick: committed. Cross: undone. */
export function StateMark({ state }: { state: AccountModel['state'] }) {
  if (state === 'free') return null;
  const path = {
    locked: 'M8 1l7 7-7 7-7-7z',
    expired: 'M8 1l7 7-7 7-7-7z',
    committed: 'M2.5 8.5l3.7 3.7L13.5 4.5',
    undone: 'M3.5 3.5l9 9M12.5 3.5l-9 9',
  }[state];
  return (
    <svg className="state-mark" data-state={state} viewBox="0 0 16 16" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

/** So far a pointer moves before it drags. */
const DRAG_PX = 8;

/** A press chooses the account; a drag onto another one fills in the form for a transfer. */
function useDrag(key: string) {
  const from = useRef<{ x: number; y: number } | null>(null);
  const moved = useRef(false);
  const over = ({ clientX, clientY }: PointerEvent): string | null => {
    const found = document
      .elementsFromPoint(clientX, clientY)
      .map((element) => element.closest<HTMLElement>('[data-account]')?.dataset['account'])
      .find((account) => account !== undefined && account !== key);
    return found ?? null;
  };
  return {
    onPointerDown: (event: PointerEvent<HTMLElement>) => {
      if (event.button !== 0) return;
      from.current = { x: event.clientX, y: event.clientY };
      moved.current = false;
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove: (event: PointerEvent<HTMLElement>) => {
      const start = from.current;
      if (start === null) return;
      const x = event.clientX - start.x;
      const y = event.clientY - start.y;
      if (!moved.current && Math.hypot(x, y) < DRAG_PX) return;
      moved.current = true;
      event.currentTarget.dataset['dragged'] = 'true';
      // Untranslated: this is CSS.
      event.currentTarget.style.translate = `${x}px ${y}px`;
      const target = over(event);
      for (const each of document.querySelectorAll<HTMLElement>('[data-account]'))
        each.dataset['target'] = String(each.dataset['account'] === target);
    },
    onPointerUp: (event: PointerEvent<HTMLElement>) => {
      const target = moved.current ? over(event) : null;
      from.current = null;
      event.currentTarget.style.translate = '';
      delete event.currentTarget.dataset['dragged'];
      for (const each of document.querySelectorAll<HTMLElement>('[data-account]'))
        delete each.dataset['target'];
      if (target !== null) setViewer({ draft: { from: key, to: target, asks: true } });
    },
    onClick: () => {
      if (!moved.current) select({ type: 'key', key });
      moved.current = false;
    },
  };
}
