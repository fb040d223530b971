// What a screen writes on the things of the picture, such as the answers to a question.

import type { ReactNode } from 'react';
import { Icon } from '../../../components/icon.tsx';
import type { Boxes } from '../layout/layout.ts';
import type { Tags } from '../picture-options.ts';
import { styleOf } from './place.ts';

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
          data-tone={look === 'right' ? 'good' : tone}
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
