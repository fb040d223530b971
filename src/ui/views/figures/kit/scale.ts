// A scale of straight pieces. D3's scales would bring its colors and number formats into every embedded figure.

import { bisectRight } from 'd3';
import { mix } from '../../../drawing/geometry.ts';

export interface Scale {
  (value: number): number;
  readonly domain: readonly number[];
  readonly range: readonly number[];
}

/** A domain of more than two values must ascend. Unless the scale is clamped, its outer pieces go on. */
export function linearScale(
  domain: readonly number[],
  range: readonly number[],
  isClamped = false,
): Scale {
  const place = (value: number): number => {
    const end = bisectRight(domain, value, 1, domain.length - 1);
    const [from = 0, to = 0] = domain.slice(end - 1);
    const [start = 0, stop = 0] = range.slice(end - 1);
    const part = from === to ? 0.5 : (value - from) / (to - from);
    return mix(start, stop, isClamped ? Math.min(1, Math.max(0, part)) : part);
  };
  return Object.assign(place, { domain, range });
}
