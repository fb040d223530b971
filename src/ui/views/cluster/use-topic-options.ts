// The topic that a demo or the open lesson asks for, and the power handles of a step that has some.

import { useMemo } from 'react';
import { isAlive } from '../../../projections/cluster/questions.ts';
import { topicOf } from '../../../projections/picture/topics/all.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { moveHandle } from '../../actions/lesson/scene-moves.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { useLive } from '../../state/cluster/live.ts';
import { pictureShown, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { demoViewOf, useViewer } from '../../state/selection/viewer-store.ts';
import type { PictureOptions } from './picture-options.ts';

/** Beside the workbench's tools, a lesson has no topic. */
export function useTopicOptions(): Pick<PictureOptions, 'topic' | 'onNode'> {
  const { source } = useLive();
  const demo = useViewer(demoViewOf);
  const picture = useScene(pictureShown);
  const tried = useScene(tryShown);
  const hasTools = useRoute((route) => route.tools === true);
  const topic = topicOf(demo ?? (hasTools ? null : picture));
  return useMemo(() => {
    if (topic === undefined) return {};
    if (tried === null) return { topic };
    const onNode = (node: NodeId): boolean => {
      const handle = tried.handles.find(({ on }) => on === `power:${node}`);
      if (handle === undefined) return false;
      const [off = '', on = ''] = handle.values;
      // The picture follows a move only after a moment, so the last move knows better.
      const last = useScene.getState().moves.findLast(({ name }) => name === handle.name);
      const isOn = last === undefined ? isAlive(source.world, node) : last.value === on;
      moveHandle({ name: handle.name, value: isOn ? off : on });
      return true;
    };
    return { topic, onNode };
  }, [source, topic, tried]);
}
