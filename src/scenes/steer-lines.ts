// Converts a scene's `steer` settings (fixed timeouts, latencies, held or dropped messages) into console lines. It is a
// separate file so that a lesson can be played without loading the validation code.

import type { Scene } from './scene-format.ts';

/** The console lines that carry out one entry of `steer`. */
// Untranslated: these are console lines.
export function steerLines(steer: Scene['steer'][number]): string[] {
  if ('electionTimeout' in steer) {
    const timers = Object.entries(steer.electionTimeout).map(([node, wait]) => `${node} ${wait}`);
    return [`set-timer r1 ${timers.join(' ')}`];
  }
  if ('latency' in steer) {
    const { from, to, ms } = steer.latency;
    return [`link ${from} ${to} ${ms}ms`];
  }
  if ('drop' in steer) return [`cut ${steer.drop.from} ${steer.drop.to}`];
  const { kind, from, to } = steer.hold;
  return [
    `hold ${kind}${from === undefined ? '' : ` from ${from}`}${to === undefined ? '' : ` to ${to}`}`,
  ];
}
