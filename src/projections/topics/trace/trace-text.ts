// Formats a trace as text, for the console and for handouts.

import { t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Interval } from '../journal/search.ts';
import { commas, series } from '../../state/format.ts';
import { partsOf } from './parts.ts';
import type { Trace, TracePart, TraceSpan } from './trace.ts';

const wholeMs = (time: Micros): number => Math.round(time / 1000);

/** Formats a duration such as `177 ms`. Both ends are rounded relative to `start`, so that the times shown add up. */
export function spanTime({ from, to }: Interval, start: Micros): string {
  const ms = wholeMs(to - start) - wholeMs(from - start);
  return `${commas(ms)}\u00a0ms`;
}

/** Returns the trace's time per cost category, formatted and rounded so that the displayed times add up. */
export function timedParts(
  trace: Pick<Trace, 'spans'>,
): (TracePart & { readonly shown: string })[] {
  let to = 0;
  return partsOf(trace).map((part) => {
    to += part.time;
    return { ...part, shown: spanTime({ from: to - part.time, to }, 0) };
  });
}

/** Summarizes the trace's time per cost category, as in `network 711 ms, disks 20 ms`. */
export const partsText = (trace: Trace): string =>
  series(
    timedParts(trace).map(({ label, shown }) => t('{part} {time}', { part: label, time: shown })),
  );

/** Returns each span's start, duration and label. Spans off the critical path are collapsed and parenthesized. */
export function traceLines(trace: Trace): string[] {
  const linesOf = (span: TraceSpan, depth: number): string[] => {
    const { label, where, isOpen, isDeciding, children } = span;
    const name = where === '' ? label : t('{label} · {where}', { label, where });
    const start = `+${commas(wholeMs(span.from - trace.from))}`;
    const time = `${spanTime(span, trace.from)}${isOpen ? '…' : ' '}`;
    return [
      `${start.padStart(8)} ${time.padStart(11)} ${'  '.repeat(depth)}${isDeciding ? name : `(${name})`}`,
      ...(isDeciding ? children.flatMap((child) => linesOf(child, depth + 1)) : []),
    ];
  };
  return trace.spans.flatMap((span) => linesOf(span, 0));
}
