// Lets a scripted demo highlight stores, keys and other entities in the cluster diagram, as lessons do.
// Untranslated file: only programs see these messages.

import { refProblem } from '../../../scenes/scene-refs.ts';
import { resolvedRef } from '../../../scenes/step-lines.ts';
import type { Live } from '../../state/cluster/live.ts';
import { setScene } from '../../state/lesson/scene-store.ts';
import { selectorOf } from '../../views/highlights/mark-places.ts';
import { conductorOf } from './frames.ts';
import { settled } from '../../state/settled.ts';

function stageSelectorOf(ref: string): string | null {
  const selector = selectorOf(ref);
  return selector && `${selector}, .stage [data-ref='${ref}']`;
}

/** Returns the selector to click for an entity. For a store this is its header, because its cards cover the highlighted frame. */
export async function clickTarget(live: Live, entity: string): Promise<string | null> {
  const ref = await resolvedRef(conductorOf(live).call, entity);
  const store = /^store:(s\d+)$/.exec(ref)?.[1];
  const head = store && `.stage [data-node='${store}']`;
  return head && document.querySelector(head) ? head : stageSelectorOf(ref);
}

export async function point(live: Live, entities: readonly string[]): Promise<string | null> {
  const refs = await Promise.all(
    entities.map((entity) => resolvedRef(conductorOf(live).call, entity)),
  );
  for (const ref of refs) {
    if (ref.includes('{')) return `${ref}: The expression has no name as its value right now.`;
    const problem = refProblem(ref, Object.keys(live.source.live.nodes));
    if (problem !== null) return `${ref}: ${problem}`;
  }
  setScene({ pointed: refs });
  await settled();
  const absent = refs.find(
    (ref) => document.querySelector(stageSelectorOf(ref) ?? ':not(*)') === null,
  );
  if (absent === undefined) return null;
  return `${absent} is not in the picture. Wait for it with see(), or choose another view().`;
}
