// Finds the DOM element that draws an entity, so that it can get the focus or anchor a menu.

import { isSameEntity } from '../state/selection/entities.ts';
import type { Entity } from '../state/selection/viewer-store.ts';
import { targetOf } from './entity-element.ts';

const byData = (name: string, value: string | number): string =>
  `[data-${name}="${CSS.escape(String(value))}"]`;

/** Returns CSS selectors for the entity's elements, best match first. */
function selectorsOf(entity: Entity): string[] {
  switch (entity.type) {
    case 'node':
      return [byData('node', entity.node), byData('menu-of', entity.node)];
    case 'link': {
      const { from, to, both } = entity;
      const twoWay = [byData('link', `${from}-${to}`), byData('link', `${to}-${from}`)];
      const oneWay = byData('way', `${from}>${to}`);
      return both ? [...twoWay, oneWay] : [oneWay, ...twoWay];
    }
    case 'message':
      return [byData('message', entity.id)];
    // A CSS selector cannot contain a zero byte, so `elementOf` compares the keys.
    case 'key':
      return ['[data-key]'];
    case 'transaction':
      return [byData('txn', entity.startTs)];
    case 'region':
      return [`button${byData('region', entity.region)}`, byData('region', entity.region)];
  }
}

const isDrawn = (element: Element): boolean => element.getClientRects().length > 0;

export function elementOf(
  entity: Entity,
  within: Element,
  preferred?: Element | null,
): Element | null {
  const [target, element] = targetOf(preferred ?? null) ?? [];
  if (element && within.contains(element) && isSameEntity(target, entity) && isDrawn(element))
    return element;
  for (const selector of selectorsOf(entity)) {
    const found = [...within.querySelectorAll(selector)].find(
      (each) =>
        (entity.type !== 'key' || isSameEntity(targetOf(each)?.[0], entity)) && isDrawn(each),
    );
    if (found !== undefined) return found;
  }
  return null;
}
