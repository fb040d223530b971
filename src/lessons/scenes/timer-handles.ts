// Defines the draggable controls for timeouts and delays that several lessons share.

import type { HandleSource } from '../../scenes/scene-format.ts';

const stepsOf = (first: number, last: number, step: number): number[] =>
  Array.from({ length: (last - first) / step + 1 }, (_, i) => first + i * step);

const inSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

/** Creates a control that sets a variable such as `$s1` to a store's election timeout, from 1 s to `longest` ms. */
export function timerHandle(store: string, start: number, longest = 1900): HandleSource {
  const values = stepsOf(1000, longest, 100);
  return { name: `$${store}`, on: `timer:${store}`, values, start, label: values.map(inSeconds) };
}

/** Creates a control that sets `$late` to a delay from 0 to `max` ms, for use in `wait {{$late}}ms`. */
export function delayHandle(
  on: string,
  label: string,
  { max, step = 100, start = 0 }: { max: number; step?: number; start?: number },
): HandleSource {
  return { name: '$late', on, values: stepsOf(0, max, step), start, label };
}

const RETURN_STEP = 400;

/**
 * Creates the control that cuts off S3 for `$away` milliseconds. S3 misses one write, and the client sends another once
 * it is back. `start` is the initial value, and must match how long the lesson's own steps cut off S3.
 */
export function returnOfS3(start: number, longest: number) {
  const values = stepsOf(start % RETURN_STEP || RETURN_STEP, longest, RETURN_STEP);
  const label = values.map((ms) => `Back after ${inSeconds(ms)}`);
  return {
    from: 'isolated',
    handles: [{ name: '$away', on: 'heal:s3', values, start, label }],
    do: [
      'isolate s3',
      'set-timer s3 1200ms',
      'put ann 1',
      'wait {{$away}}ms',
      'heal',
      'wait 200ms',
      'put bob 2',
      'wait until {op(2).ended} within 8s',
    ],
  };
}
