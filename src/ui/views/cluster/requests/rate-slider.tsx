// The slider of the Requests control, with its rate in words. A drag or a run of key presses is one change.

import { useEffect, useRef, useState, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { rateWords } from '../../../../projections/pictures/cluster/demand.ts';
import { postpone } from '../../../clock/timers.ts';
import type { Cancel } from '../../../clock/wall-clock.ts';
import { Slider } from '../../../components/slider.tsx';

/** A rate set with the arrow keys is applied after this long without a key press. */
const KEYS_DEBOUNCE_MS = 600;

interface Props {
  readonly rate: number;
  readonly max: number;
  readonly step: number;
  readonly onChange: (rate: number) => void;
  /** A remark on the current rate. It is hidden while another rate is being chosen. */
  readonly children: ReactNode;
}

export function RateSlider({ rate, max, step, onChange, children }: Props): ReactNode {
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
    if (newest.current !== null && newest.current !== rate) onChange(newest.current);
    updateDraft(null);
  };
  const debounce = (): void => {
    cancelDebounce.current?.();
    cancelDebounce.current = postpone(KEYS_DEBOUNCE_MS, commit);
  };
  const text = rateWords(draft ?? rate);
  return (
    <>
      <Slider
        className="slider"
        name={t('Requests a second')}
        valueText={text}
        value={draft ?? rate}
        min={0}
        max={max}
        step={step}
        onChoose={updateDraft}
        onPointerUp={commit}
        onPointerCancel={() => updateDraft(null)}
        onKeyUp={debounce}
        onBlur={commit}
      />
      <p className="requests-rate">
        <span aria-hidden="true">{text}</span>
        {draft === null && children}
      </p>
    </>
  );
}
