// Draws the tags that a screen puts on the picture's entities, such as the possible answers to a question.

import type { ReactNode } from 'react';
import { textWidth } from '../../../../language/text-width.ts';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Box } from '../../../drawing/geometry.ts';
import { LABEL_HEIGHT, type Boxes } from '../layout/layout.ts';
import { styleOf } from './place.ts';

/** A frame around an entity, with a short label on its edge. */
export interface Tag {
  /** The first three styles mark a store as a possible, chosen or right answer to a question. */
  readonly look: 'option' | 'chosen' | 'right' | 'note';
  readonly words: string | null;
  readonly tone?: Tone;
}

/** Tags keyed by layout box id. */
export type Tags = Readonly<Record<string, Tag>>;

/** The bands above and below each labeled box, in which its label may lie. */
export const tagBands = (tags: Tags, boxes: Boxes): Box[] =>
  Object.entries(tags).flatMap(([id, { words }]) => {
    const box = boxes.get(id);
    if (box === undefined || words === null) return [];
    const width = textWidth(words, 14, true) + 30;
    const band = { x: box.x + box.width - width, width, height: LABEL_HEIGHT };
    return [box.y - 16, box.y + box.height - 6].map((y) => ({ ...band, y }));
  });

export const TagLayer = ({ tags, boxes }: { tags: Tags; boxes: Boxes }): ReactNode =>
  Object.entries(tags).map(([id, { look, words, tone }]) => {
    const box = boxes.get(id);
    return (
      box && (
        <div
          key={id}
          className="picture-tag"
          style={styleOf(box)}
          data-of={id}
          data-part={look}
          data-tone={look === 'right' ? 'commit' : tone}
        >
          {words !== null && (
            <span>
              {look === 'right' && <Icon name="check" />}
              {words}
            </span>
          )}
        </div>
      )
    );
  });
