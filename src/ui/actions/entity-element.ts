// Maps DOM elements to the entities they draw. Each element has its entity's id in a data attribute, so one listener can
// serve every view and focus can return to an entity.

import { keyEntity } from '../state/selection/entities.ts';
import type { Entity } from '../state/selection/viewer-store.ts';

const ENTITY_SELECTOR =
  '[data-key], [data-message], [data-txn], [data-way], [data-link], [data-cell], [data-menu-of], [data-node], [data-region]';

/** Like `entityAt`, but ignores diagrams detached from the live cluster, so that menus, tools and drags cannot act on them. */
export const targetOf = (element: EventTarget | null): [Entity, Element] | null =>
  element instanceof Element && element.closest('.detached-stage') ? null : entityAt(element);

/** Returns the entity that an element belongs to, and that entity's root element. */
export function entityAt(element: EventTarget | null): [Entity, Element] | null {
  if (!(element instanceof Element)) return null;
  const found = element.closest(ENTITY_SELECTOR);
  if (!(found instanceof HTMLElement || found instanceof SVGElement)) return null;
  const { key, message, txn, way, link, cell, region, menuOf, node = menuOf } = found.dataset;
  if (key !== undefined) return [keyEntity(key, found.dataset['space']), found];
  if (message !== undefined) return [{ type: 'message', id: message }, found];
  if (txn !== undefined) return [{ type: 'transaction', startTs: Number(txn) }, found];
  const [from, to] = way?.split('>') ?? link?.split('-') ?? [];
  if (from !== undefined && to !== undefined)
    return [{ type: 'link', from, to, both: link !== undefined }, found];
  const [store, cellRegion] = cell?.split(' ') ?? [];
  if (store !== undefined)
    return [{ type: 'node', node: store, region: Number(cellRegion) }, found];
  if (node !== undefined) return [{ type: 'node', node }, found];
  return region === undefined ? null : [{ type: 'region', region: Number(region) }, found];
}

/** The element that the user last interacted with. It is tracked because a view may draw the same entity several times. */
export const touched: { current: Element | null } = { current: null };
