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

/** Beside the workbench's tools, a lesson has no topic. On a phone or a wall, locks need the clients' room. */
export function useTopicOptions(
  isCramped: boolean,
): Pick<PictureOptions, 'topic' | 'cast' | 'onNode'> {
  const { source } = useLive();
  const demo = useViewer(demoViewOf);
  const picture = useScene(pictureShown);
  const tried = useScene(tryShown);
  const hasTools = useRoute((route) => route.tools === true);
  const topic = topicOf(demo ?? (hasTools ? null : picture));
  return useMemo(() => {
    if (topic === undefined) return {};
    const cast = (
      { sizes: 'clients', zones: 'all', locks: isCramped ? 'stores' : 'clients' } as const
    )[topic.name];
    if (tried === null) return { topic, cast };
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
    return { topic, cast, onNode };
  }, [source, topic, tried, isCramped]);
}
