// The controls for `load traffic`, on the clients' card or in a bottom sheet. Each change is one recorded command.

import { memo, useEffect, useRef, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { t } from '../../../../language/translate.ts';
import type { TrafficSender } from '../../../../projections/pictures/cluster/traffic-picture.ts';
import { senderWords } from '../../../../projections/pictures/cluster/traffic/traffic-words.ts';
import { RATE_MAX, type Load } from '../../../../tikv/client/load.ts';
import { trafficOptions } from '../../../../tikv/client/traffic.ts';
import { act } from '../../../actions/tools.ts';
import { postpone } from '../../../clock/timers.ts';
import type { Cancel } from '../../../clock/wall-clock.ts';
import { Button } from '../../../components/button.tsx';
import { Slider } from '../../../components/slider.tsx';
import { Modal } from '../../../components/modal.tsx';
import { useLive } from '../../../state/cluster/live.ts';
import { changedLoad } from '../../../../projections/topics/traffic/changed-load.ts';
import { SenderName } from './sender-name.tsx';
import { Skipped } from './skipped.tsx';

const RATE_STEP = 10;
/** A rate set with the arrow keys is applied after this long without a key press. */
const KEYS_DEBOUNCE_MS = 600;
/** How long to wait for a change to take effect in the cluster before discarding the optimistic value. */
const PENDING_MS = 1000;

interface Props extends TrafficSender {
  readonly load: Load;
  /** The number of lines available for the controls. If it is 0, they open in a bottom sheet. */
  readonly lines: number;
}

type Change = (change: Partial<Load>) => void;

/** Shows a change optimistically, so that the next one builds on it even if the cluster has not responded yet. */
function usePendingLoad({ client, load, isRunning }: Props): [Load, Change] {
  const { session } = useLive();
  const [pending, setPending] = useState<Load | null>(null);
  if (pending !== null && isRunning && equalPlain(pending, load)) setPending(null);
  const issue = async (next: Load): Promise<void> => {
    setPending(next);
    await act(session, { type: 'load', client, load: next });
    // Clear the pending value after a timeout, because a rejected change never takes effect.
    postpone(PENDING_MS, () => setPending((newest) => (newest === next ? null : newest)));
  };
  return [pending ?? load, (change) => void issue(changedLoad(pending ?? load, change))];
}

export const TrafficControls = memo(function TrafficControls(props: Props): ReactNode {
  const { client, isRunning, skipped, lines } = props;
  const { session } = useLive();
  const [load, change] = usePendingLoad(props);
  const [isOpen, setOpen] = useState(false);
  const [shortLabel, fullLabel] = isRunning
    ? [t('Stop'), t('Stop the traffic')]
    : [t('Start'), t('Start the traffic')];
  const toggle = (
    <Button
      look={isRunning ? 'small' : 'primary small'}
      className="traffic-power"
      aria-label={fullLabel}
      onClick={() => (isRunning ? void act(session, { type: 'load-stop', client }) : change({}))}
    >
      {isOpen ? fullLabel : shortLabel}
    </Button>
  );
  const fields = (
    <>
      <Rate rate={load.rate} change={change}>
        {lines > 0 && <Skipped rate={skipped} isShort={lines === 1} />}
      </Rate>
      <Choices load={load} change={change} />
    </>
  );
  if (lines > 0)
    return (
      <div
        className="traffic-controls"
        aria-busy={load !== props.load}
        data-lines={lines}
        data-stopped={!isRunning || undefined}
      >
        <SenderName client={client}>
          {isRunning ? t('{client} wants', { client }) : t('{client} sent', { client })}
        </SenderName>
        {fields}
        {toggle}
      </div>
    );
  return (
    <>
      <SenderName client={client}>{senderWords(props)}</SenderName>
      <Skipped rate={skipped} isShort />
      {load.kind === 'traffic' && isRunning ? (
        <Button look="small" aria-label={t('Change the traffic')} onClick={() => setOpen(true)}>
          {t('Change')}
        </Button>
      ) : (
        toggle
      )}
      <Modal
        open={isOpen}
        onClose={() => setOpen(false)}
        title={isRunning ? t('Clients want') : t('Clients sent')}
        className="traffic-sheet"
      >
        <div className="traffic-controls" data-stopped={!isRunning || undefined}>
          {fields}
          {toggle}
        </div>
      </Modal>
    </>
  );
}, equalPlain);

interface RateProps {
  readonly rate: number;
  readonly change: Change;
  readonly children: ReactNode;
}

function Rate({ rate, change, children }: RateProps): ReactNode {
  const [draft, setDraft] = useState<number | null>(null);
  // Keep the latest value in a ref, because the pointer can be released before its last move has rendered.
  const newest = useRef<number | null>(null);
  const cancelDebounce = useRef<Cancel>(undefined);
  useEffect(() => () => cancelDebounce.current?.(), []);
  const updateDraft = (value: number | null): void => {
    cancelDebounce.current?.();
    newest.current = value;
    setDraft(value);
  };
  const commit = (): void => {
    if (newest.current !== null && newest.current !== rate) change({ rate: newest.current });
    updateDraft(null);
  };
  const debounce = (): void => {
    cancelDebounce.current?.();
    cancelDebounce.current = postpone(KEYS_DEBOUNCE_MS, commit);
  };
  const text = t('{rate} a second', { rate: draft ?? rate });
  return (
    <div className="traffic-rate">
      <Slider
        className="slider"
        name={t('Requests a second')}
        valueText={text}
        value={Math.max(RATE_STEP, draft ?? rate)}
        min={RATE_STEP}
        max={RATE_MAX}
        step={RATE_STEP}
        onChoose={updateDraft}
        onPointerUp={commit}
        onPointerCancel={() => updateDraft(null)}
        onKeyUp={debounce}
        onBlur={commit}
      />
      <span aria-hidden="true">{text}</span>
      {children}
    </div>
  );
}

function Choices({ load, change }: { readonly load: Load; readonly change: Change }): ReactNode {
  const options = trafficOptions(load);
  const { reads } = options;
  const isMixed = reads > 0 && reads < 100;
  const choice = <Name extends 'reads' | 'keys' | 'path'>(
    name: Name,
    value: Load[Name],
    words: string,
  ): ReactNode => {
    const isOn = equalPlain(options[name], value);
    return (
      <button
        type="button"
        aria-pressed={name === 'reads' && isMixed ? 'mixed' : isOn}
        onClick={() => isOn || change({ [name]: value })}
      >
        {words}
      </button>
    );
  };
  return (
    <div className="traffic-choices">
      <div role="group" aria-label={t('Kind of requests')}>
        {choice('reads', 0, isMixed ? t('{share}% writes', { share: 100 - reads }) : t('writes'))}
        {choice('reads', 100, isMixed ? t('{share}% reads', { share: reads }) : t('reads'))}
      </div>
      <div role="group" aria-label={t('Keys')}>
        {choice('keys', 'all', t('all keys'))}
        {choice('keys', 'growing', t('growing keys'))}
        {choice('keys', 'one', t('one key'))}
      </div>
      {/* Reserve this group's space even when there are no reads, so that buttons do not shift under the pointer. */}
      <div role="group" aria-label={t('Who serves reads')} data-unused={reads === 0 || undefined}>
        {choice('path', 'leader', t('leader'))}
        {choice('path', 'any', t('all replicas'))}
      </div>
    </div>
  );
}
