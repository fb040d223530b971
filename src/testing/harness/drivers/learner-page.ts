// What the DOM tests of the learner's screens share.

import { Animation } from 'happy-dom';
import SVGGeometryElement from 'happy-dom/lib/nodes/svg-geometry-element/SVGGeometryElement.js';
import { vi } from 'vitest';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { DomPage } from '../../dom/dom-page.ts';

/** Returns the address's query, without the parameters that only set up the test. */
export const queryOf = (page: DomPage): string =>
  page.window.location.search.replaceAll(/&?(?:host|storage|seed)=\w+/g, '').slice(1);

export const headlineOf = (page: DomPage): string => page.text(page.css('.lesson-head'));

/** A lesson goes back by starting its journal again, so `newCommands` would lose its place. */
export async function lastCommands(page: DomPage, count = 1): Promise<string[]> {
  const { records } = await page.lab.events(0);
  return records
    .flatMap(({ event }) => (event.type === 'command/given' ? [printCommand(event.command)] : []))
    .slice(-count);
}

/** Gives happy-dom two things that a browser has, and returns a function that takes them away again. */
export function fillDomGaps(): () => void {
  const { cancel } = Animation.prototype;
  const origin = { x: 0, y: 0, matrixTransform: () => ({ x: 0, y: 0 }) };
  const spies = [
    // A canceled animation's promise counts as handled.
    vi.spyOn(Animation.prototype, 'cancel').mockImplementation(function (this: Animation) {
      this.finished.catch(() => undefined);
      cancel.call(this);
    }),
    // A point on a line can be transformed, which is how an action's button finds its place.
    vi.spyOn(SVGGeometryElement.prototype, 'getPointAtLength').mockReturnValue(origin as never),
  ];
  return () => {
    for (const spy of spies) spy.mockRestore();
  };
}

export const storedProgress = (page: DomPage): unknown =>
  JSON.parse(page.window.localStorage.getItem('loom.progress') ?? '{}');
