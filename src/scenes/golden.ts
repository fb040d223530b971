// A scene's golden values: the journal's final hash and the time of each step. Change them only deliberately.
// Untranslated file: only the command line and the tests compare golden values.

import type { PlayedScene } from './play-scene.ts';

export interface GoldenScene {
  readonly hash: string;
  /** The virtual time at the end of each step, in milliseconds. */
  readonly steps: Readonly<Record<string, number>>;
}

export type Golden = Readonly<Record<string, GoldenScene>>;

export function goldenOf({ steps, hash }: PlayedScene): GoldenScene {
  const instants = steps.flatMap((step) => (step.ok ? [[step.id, step.at] as const] : []));
  return { hash, steps: Object.fromEntries(instants) };
}

/** Describes the first difference, or returns null if there is none. */
export function goldenDifference(
  golden: GoldenScene | undefined,
  found: GoldenScene,
): string | null {
  if (golden === undefined) return 'it has no golden values yet';
  for (const [id, at] of Object.entries(found.steps)) {
    const was = golden.steps[id];
    if (was === undefined) return `step ${id} is new`;
    if (was !== at) return `step ${id} ended at ${was} ms and now ends at ${at} ms`;
  }
  const gone = Object.keys(golden.steps).find((id) => found.steps[id] === undefined);
  if (gone !== undefined) return `step ${gone} no longer exists`;
  return golden.hash === found.hash
    ? null
    : `its journal hash was ${golden.hash} and is now ${found.hash}`;
}
