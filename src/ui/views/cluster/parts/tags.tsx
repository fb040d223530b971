// Draws the tags that a screen puts on the picture's entities, such as the possible answers to a question.

import type { ReactNode } from 'react';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Boxes } from '../layout/layout.ts';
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
