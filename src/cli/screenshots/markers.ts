// Draws numbered markers beside parts of the page, for a screenshot that the manual explains with a numbered list.

import type { Locator } from 'playwright';

export interface Marker {
  readonly part: Locator;
  /** The marker's center, as fractions of the part's width and height. At 0 or 1, the marker is just outside that edge. */
  readonly at: readonly [x: number, y: number];
}

const SIZE = 28;

/** No picture uses this color, so a marker cannot be mistaken for a part of Loom. */
const STYLE = `position: fixed; z-index: 1000; translate: -50% -50%; width: ${SIZE}px; border-radius: 50%;
  background: #d6006f; color: #fff; font: 700 17px/${SIZE}px var(--font-text); text-align: center`;

function outward(fraction: number): number {
  if (fraction === 0) return -SIZE * 0.6;
  return fraction === 1 ? SIZE * 0.6 : 0;
}

/** Numbers the markers from 1, in the given order. */
export async function drawMarkers(markers: readonly Marker[]): Promise<void> {
  for (const [index, { part, at }] of markers.entries()) {
    const [x, y] = at;
    await part.evaluate(
      (element, place) => {
        const { left, top, width, height } = element.getBoundingClientRect();
        const marker = document.createElement('div');
        marker.textContent = place.label;
        marker.style.cssText = place.style;
        marker.style.left = `${Math.round(left + width * place.x + place.dx)}px`;
        marker.style.top = `${Math.round(top + height * place.y + place.dy)}px`;
        document.body.append(marker);
      },
      { label: String(index + 1), style: STYLE, x, y, dx: outward(x), dy: outward(y) },
    );
  }
}
