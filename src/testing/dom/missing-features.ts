// Polyfills the DOM features that the page needs and that happy-dom lacks or gets wrong.

import { TextDecoder } from '@exodus/bytes/encoding.js';
import { Animation, DOMRect, Element, HTMLElement, HTMLTableSectionElement } from 'happy-dom';
import SVGGeometryElement from 'happy-dom/lib/nodes/svg-geometry-element/SVGGeometryElement.js';

/** There is no layout, so every element reports this size, which is roughly that of a picture in the workbench. */
const WIDTH = 1000;
const HEIGHT = 600;

// All windows share these prototypes, so they are patched only once.
for (const { prototype } of [Element, HTMLElement])
  Object.defineProperties(prototype, {
    clientWidth: { value: WIDTH, configurable: true },
    clientHeight: { value: HEIGHT, configurable: true },
  });
Element.prototype.getBoundingClientRect = () => new DOMRect(0, 0, WIDTH, HEIGHT);

const ORIGIN = { x: 0, y: 0, matrixTransform: (): object => ORIGIN };
Object.assign(SVGGeometryElement.prototype, { getPointAtLength: () => ORIGIN });

Object.defineProperty(HTMLTableSectionElement.prototype, 'rows', {
  get(this: Element): object {
    return this.children;
  },
});

const cancel = Reflect.get(Animation.prototype, 'cancel');
Animation.prototype.cancel = function (this: Animation): void {
  // Suppress the unhandled rejection, as a browser does for a canceled animation.
  this.finished.catch(() => undefined);
  cancel.call(this);
};

export function addMissingFeatures(window: Window & typeof globalThis): void {
  // Node's own decoder lacks some of the Korean letters that browsers read.
  Object.assign(window, { TextDecoder });
  Object.assign(window.document, {
    fonts: Object.assign(new window.EventTarget(), { status: 'loaded', ready: Promise.resolve() }),
    fullscreenElement: null,
    getAnimations: () => [],
    elementsFromPoint: () => [],
    execCommand: () => false,
  });
  // Block `selectionchange`. Unlike a browser, happy-dom fires it synchronously, while the editor is still updating.
  window.addEventListener('selectionchange', (event) => event.stopPropagation(), true);
}
