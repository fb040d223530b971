// What a screen writes on the things of the picture, such as the answers to a question.

import type { ReactNode } from 'react';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { Icon } from '../../../components/icon.tsx';
import type { Boxes } from '../layout/layout.ts';
import { styleOf } from './place.ts';

/** A frame around a thing, and a few words on its edge. */
export interface Tag {
  /** The first three are a store's part in a question. */
  readonly look: 'option' | 'chosen' | 'right' | 'note';
  readonly words: string | null;
  readonly tone?: Tone;
}

/** The keys are the ids of the layout's boxes. */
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
