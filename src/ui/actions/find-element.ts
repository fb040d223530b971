// Finds the DOM element that draws an entity, so that it can get the focus or anchor a menu.

import { isSameEntity } from '../state/selection/entities.ts';
import type { Entity } from '../state/selection/viewer-store.ts';
import { targetOf } from './entity-element.ts';

const having = (name: string, value: string | number): string =>
  `[data-${name}="${CSS.escape(String(value))}"]`;

/** Returns CSS selectors for the entity's elements, best match first. */
function selectorsOf(entity: Entity): string[] {
  switch (entity.type) {
    case 'node':
      return [having('node', entity.node), having('menu-of', entity.node)];
    case 'link': {
      const { from, to, both } = entity;
      const whole = [having('link', `${from}-${to}`), having('link', `${to}-${from}`)];
      const oneWay = having('way', `${from}>${to}`);
      return both ? [...whole, oneWay] : [oneWay, ...whole];
    }
    case 'message':
      return [having('message', entity.id)];
    // A CSS selector cannot contain a zero byte, so `elementOf` compares the keys.
    case 'key':
      return ['[data-key]'];
    case 'transaction':
      return [having('txn', entity.startTs)];
    case 'region':
      return [`button${having('region', entity.region)}`, having('region', entity.region)];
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
