// Finds the page's elements by accessible name, and reads their text. It replaces Testing Library's queries, which waste
// time computing styles when these tests have no style sheets.

import { computeAccessibleName, getRole } from 'dom-accessibility-api';

export type Name = string | RegExp;

const CONTROLS = 'button, a[href], input, select, textarea, summary, [tabindex], [role=option]';
const NAMED = `${CONTROLS}, [role], [aria-label], [aria-labelledby], table, fieldset`;

const BLOCK = { getPropertyValue: (name: string) => (name === 'display' ? 'block' : '') };

const normalizeSpaces = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

export const accessibleName = (element: Element): string =>
  normalizeSpaces(
    computeAccessibleName(element, { getComputedStyle: () => BLOCK as CSSStyleDeclaration }),
  );

function rawText(node: Node): string {
  if (node.nodeType === node.TEXT_NODE) return node.textContent ?? '';
  if ((node as HTMLElement).hidden) return '';
  return ` ${Array.from(node.childNodes, rawText).join('')} `;
}

/** Returns an element's text, with whitespace normalized and a space between child elements, except before punctuation. */
export const textOf = (element: Element): string =>
  normalizeSpaces(rawText(element)).replaceAll(/ (?=[.,:;?)’])/g, '');

const shownIn = (scope: Element, selector: string): HTMLElement[] =>
  [...scope.querySelectorAll<HTMLElement>(selector)].filter(
    (element) => element.closest('[hidden], [inert]') === null,
  );

/** Finds elements by accessible name. A string must match exactly. If no role is given, controls are preferred. */
export function allNamed(scope: Element, name: Name, role?: string): HTMLElement[] {
  const found = shownIn(scope, NAMED)
    .filter((element) => role === undefined || getRole(element) === role)
    .filter((element) =>
      typeof name === 'string'
        ? accessibleName(element) === name
        : name.test(accessibleName(element)),
    );
  const controls = found.filter((element) => element.matches(CONTROLS));
  return role === undefined && controls.length > 0 ? controls : found;
}

/** Lists the role and name of every element that a test could query. */
export const outlineOf = (scope: Element): string =>
  shownIn(scope, NAMED)
    .filter((element) => accessibleName(element) !== '')
    .map(
      (element) =>
        `${getRole(element) ?? element.localName}: ${accessibleName(element).slice(0, 100)}`,
    )
    .join('\n');
