// Finds the DOM element that draws an entity, so that it can get the focus or anchor a menu.

import { isSameThing } from '../state/selection/things.ts';
import type { Target } from '../state/selection/viewer-store.ts';
import { targetOf } from './thing-element.ts';

const having = (name: string, value: string | number): string =>
  `[data-${name}="${CSS.escape(String(value))}"]`;

/** The best match comes first. */
function selectorsOf(thing: Target): string[] {
  switch (thing.type) {
    case 'node':
      return [having('node', thing.node), having('menu-of', thing.node)];
    case 'link': {
      const { from, to, both } = thing;
      const whole = [having('link', `${from}-${to}`), having('link', `${to}-${from}`)];
      const way = having('way', `${from}>${to}`);
      return both ? [...whole, way] : [way, ...whole];
    }
    case 'message':
      return [having('message', thing.id)];
    // A CSS selector cannot contain a zero byte, so `elementOf` compares the keys.
    case 'key':
      return ['[data-key]'];
    case 'transaction':
      return [having('txn', thing.startTs)];
    case 'region':
      return [`button${having('region', thing.region)}`, having('region', thing.region)];
  }
}

const isDrawn = (element: Element): boolean => element.getClientRects().length > 0;

export function elementOf(
  thing: Target,
  within: Element,
  preferred?: Element | null,
): Element | null {
  const [target, element] = targetOf(preferred ?? null) ?? [];
  if (element && within.contains(element) && isSameThing(target, thing) && isDrawn(element))
    return element;
  for (const selector of selectorsOf(thing)) {
    const found = [...within.querySelectorAll(selector)].find(
      (each) => (thing.type !== 'key' || isSameThing(targetOf(each)?.[0], thing)) && isDrawn(each),
    );
    if (found !== undefined) return found;
  }
  return null;
}
