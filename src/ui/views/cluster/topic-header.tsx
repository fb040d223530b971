// Shows the heading for a lesson topic's picture and, if the step has draggable handles, a summary of the result.

import type { ReactNode } from 'react';
import type { PictureTopic } from '../../../projections/pictures/cluster/topics/topic.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

export function TopicHeader({ topic }: { readonly topic: PictureTopic }): ReactNode {
  const heading = useModel((world) => topic.heading?.(world), [topic]);
  const verdict = useModel((world) => topic.verdict?.(world), [topic]);
  const refused = useScene((state) => state.refused);
  const { phone } = useScreenKind();
  const hasHandles = useScene(tryShown) !== null;
  // On a phone, omit the heading to leave more height for the picture.
  return (
    <>
      {!phone && <PictureHead {...heading} />}
      {hasHandles && <PictureVerdict verdict={refused ?? verdict ?? ''} />}
    </>
  );
}
