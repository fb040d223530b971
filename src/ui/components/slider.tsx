// A slider with one thumb.

import { Slider as Parts } from 'radix-ui';
import type { ComponentProps } from 'react';

interface SliderProps extends Omit<ComponentProps<typeof Parts.Root>, 'value' | 'onValueChange'> {
  readonly name: string;
  readonly value: number;
  /** The value as announced by screen readers. */
  readonly valueText: string;
  readonly onChoose: (value: number) => void;
}

export const Slider = ({ name, value, valueText, onChoose, ...root }: SliderProps) => (
  <Parts.Root {...root} value={[value]} onValueChange={([next]) => onChoose(next ?? value)}>
    <Parts.Track className="slider-track">
      <Parts.Range className="slider-range" />
    </Parts.Track>
    <Parts.Thumb className="slider-thumb" aria-label={name} aria-valuetext={valueText} />
  </Parts.Root>
);
