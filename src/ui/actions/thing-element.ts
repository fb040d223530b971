// Maps DOM elements to the entities they draw. Each element has its entity's id in a data attribute, so one listener can
// serve every view and focus can return to an entity.

import { keyThing } from '../state/selection/things.ts';
import type { Target } from '../state/selection/viewer-store.ts';

const THINGS =
  '[data-key], [data-message], [data-txn], [data-way], [data-link], [data-cell], [data-menu-of], [data-node], [data-region]';

/** The live cluster's entity at an element. Menus, tools and drags all use this, so none acts on a detached picture. */
export const targetOf = (element: EventTarget | null): [Target, Element] | null =>
  element instanceof Element && element.closest('.detached-stage') ? null : drawnAt(element);

/** Returns the entity that an element belongs to, and that entity's root element. */
export function drawnAt(element: EventTarget | null): [Target, Element] | null {
  if (!(element instanceof Element)) return null;
  const found = element.closest(THINGS);
  if (!(found instanceof HTMLElement || found instanceof SVGElement)) return null;
  const { key, message, txn, way, link, cell, region, menuOf, node = menuOf } = found.dataset;
  if (key !== undefined) return [keyThing(key, found.dataset['space']), found];
  if (message !== undefined) return [{ type: 'message', id: message }, found];
  if (txn !== undefined) return [{ type: 'transaction', startTs: Number(txn) }, found];
  const [from, to] = way?.split('>') ?? link?.split('-') ?? [];
  if (from !== undefined && to !== undefined)
    return [{ type: 'link', from, to, both: link !== undefined }, found];
  const [store, held] = cell?.split(' ') ?? [];
  if (store !== undefined) return [{ type: 'node', node: store, region: Number(held) }, found];
  if (node !== undefined) return [{ type: 'node', node }, found];
  return region === undefined ? null : [{ type: 'region', region: Number(region) }, found];
}

/** The most recently used element. A view may draw an entity several times, such as a key on every store. */
export const touched: { current: Element | null } = { current: null };
