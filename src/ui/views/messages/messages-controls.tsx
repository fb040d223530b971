// The controls for choosing the Messages view's subject and time range.

import { memo, useEffect } from 'react';
import { t } from '../../../language/translate.ts';
import type { DiagramFocus } from '../../../projections/pictures/spacetime/focus.ts';
import { clock } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Interval } from '../../../projections/topics/journal/search.ts';
import { requestWords } from '../../../projections/topics/clients/request-words.ts';
import { txnLabel } from '../../../projections/topics/transactions/txn-words.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { followAction, messagesZoom } from '../../actions/table/picture-actions.ts';
import { Options } from '../../components/fields.tsx';
import { ActionButton } from '../controls/action-button.tsx';
import { useMessagesView, type MessagesRequest } from '../../state/selection/messages-store.ts';
import { useLive, useLiveModel } from '../../state/cluster/live.ts';
import { select, showStatus } from '../../state/selection/viewer-store.ts';
import { ALL, setFocus, setRange, setMessagesOptions } from './messages-options.ts';

/** How many recent operations the menu lists, and likewise how many transactions. */
const MAX_LISTED = 20;

export function focusWords(world: World, focus: DiagramFocus): string {
  if (focus.type === 'all') return t('Everything');
  if (focus.type === 'region') return t('Region {region}', { region: focus.region });
  if (focus.type === 'operation') return t('Operation {op}', { op: focus.op });
  return t('Transaction {txn}', { txn: txnLabel(world, focus.startTs) });
}

type Choices = (readonly [group: string, choices: (readonly [value: string, words: string])[]])[];

function choicesOf(world: World): Choices {
  const choice = (focus: DiagramFocus, describe = (name: string): string => name) =>
    [JSON.stringify(focus), describe(focusWords(world, focus))] as const;
  const operations = Object.values(world.clients)
    .flatMap(({ open, ended }) => [...ended, ...open])
    .filter(({ op }) => !isLoadOp(op))
    .toSorted((a, b) => b.op - a.op)
    .slice(0, MAX_LISTED)
    .map(({ op, request }) =>
      choice({ type: 'operation', op }, (name) =>
        t('{name}: {request}', { name, request: requestWords(request) }),
      ),
    );
  const transactions = world.transactions.list
    .slice(-MAX_LISTED)
    .toReversed()
    .map(({ startTs, client }) =>
      choice({ type: 'transaction', startTs }, (name) =>
        t('{name}, by {client}', { name, client }),
      ),
    );
  const regions = Object.keys(world.regions).map((id) =>
    choice({ type: 'region', region: Number(id) }),
  );
  return [
    [t('Transactions'), transactions],
    [t('Operations'), operations],
    [t('Regions'), regions],
  ];
}

/** Uses a native select, because it stays fast with hundreds of Regions. */
export const FocusChoice = memo(function FocusChoice({ focus }: { focus: DiagramFocus }) {
  const live = useLive();
  const groups = useLiveModel(choicesOf).filter(([, choices]) => choices.length > 0);
  const value = JSON.stringify(focus);
  const isListed = groups.some(([, choices]) => choices.some(([each]) => each === value));
  return (
    <select
      className="select st-focus"
      aria-label={t('What the diagram is about')}
      value={value}
      onChange={(event) => {
        select(null);
        setFocus(live, JSON.parse(event.target.value) as DiagramFocus);
      }}
    >
      <option value={JSON.stringify(ALL)}>{focusWords(live.source.live, ALL)}</option>
      {!isListed && focus.type !== 'all' && (
        <option value={value}>{focusWords(live.source.live, focus)}</option>
      )}
      <Options of={groups.map(([heading, options]) => ({ heading, options }))} />
    </select>
  );
});

interface RangeProps {
  readonly span: Interval;
  readonly follows: boolean;
  readonly onZoom: (factor: number) => void;
}

export function RangeControls({ span, follows, onZoom }: RangeProps) {
  const live = useLive();
  const shift = (direction: number): void => {
    const step = (direction * (span.to - span.from)) / 2;
    const offset = Math.min(step, live.source.liveAt() - span.to);
    setRange(live, { from: span.from + offset, to: span.to + offset });
  };
  const toggleFollowing = (): void => {
    if (follows) return setRange(live, span);
    select(null);
    setMessagesOptions(live, { range: null, isFrozen: false });
  };
  useRequests({
    earlier: () => shift(-1),
    later: () => shift(1),
    out: () => onZoom(2),
    in: () => onZoom(0.5),
    follow: toggleFollowing,
    subject: () => document.querySelector<HTMLElement>('.st-focus')?.focus(),
  });
  const zoom = messagesZoom();
  const field = (end: keyof Interval, label: string) => (
    <input
      // Update the value on every render, unless the user is typing in the field.
      ref={(input) => {
        if (input !== null && input !== document.activeElement) input.value = clock(span[end]);
      }}
      className="input"
      inputMode="decimal"
      aria-label={label}
      onKeyDown={(event) => event.key === 'Enter' && applyText(end, event.currentTarget.value)}
      onBlur={(event) => applyText(end, event.target.value)}
    />
  );
  const applyText = (end: keyof Interval, text: string): void => {
    if (text === clock(span[end])) return;
    if (!/^\s*\d*\.?\d+\s*$/.test(text))
      return showStatus('range', t('Type a time in seconds, such as 3.25.'), true);
    const at = Number(text) * 1e6;
    const [from, to] = end === 'from' ? [at, span.to] : [span.from, at];
    // If one end is moved past the other, shift the whole range and keep its length.
    const length = span.to - span.from;
    const moved = end === 'from' ? { from, to: from + length } : { from: to - length, to };
    setRange(live, from < to ? { from, to } : moved);
  };
  return (
    <div
      className="st-range"
      role="group"
      aria-label={t('Range of time')}
      onFocus={({ target }) =>
        follows && target instanceof HTMLInputElement && setRange(live, span)
      }
    >
      <ActionButton look="small bare" action={zoom.earlier} />
      {field('from', t('From, in seconds'))}
      {field('to', t('To, in seconds'))}
      <ActionButton look="small bare" action={zoom.later} />
      <ActionButton look="small bare" action={zoom.out} />
      <ActionButton look="small bare" action={zoom.in} />
      <ActionButton
        look="small"
        className="st-follow"
        icon={undefined}
        hint={t('Keep up with the playhead')}
        aria-pressed={follows}
        action={followAction()}
      />
    </div>
  );
}

/** Carries out the requests that actions, such as keyboard shortcuts, leave in the store. */
function useRequests(handlers: Readonly<Record<MessagesRequest, () => void>>): void {
  const request = useMessagesView((state) => state.request);
  useEffect(() => {
    if (request === null || useMessagesView.getState().request === null) return;
    useMessagesView.setState({ request: null });
    handlers[request]();
  });
}
