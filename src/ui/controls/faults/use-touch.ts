// What a touch of a store or a lane of the stage does: the work of the tool in hand, or choosing it.

import { useMemo } from 'react';
import type { NodeId } from '../../../tikv/ids.ts';
import { useLive } from '../../world/live.ts';
import { select, useViewer, type Tool } from '../../viewer/viewer-store.ts';
import { openAt } from './open-menu.ts';
import { toolKind } from './tool-work.ts';
import { touch } from './touch.ts';

export interface AtPoint {
  readonly shiftKey: boolean;
  readonly x: number;
  readonly y: number;
}

/** For `data-tool-on`: what the tool in hand can be pointed at. */
export const useToolTargets = (): string | undefined =>
  useViewer(({ tool }) => (tool === null ? undefined : toolKind(tool).on.join(' ')));

export function useTouch(tool: Tool | null) {
  const live = useLive();
  const isNodeTarget = tool !== null && toolKind(tool).on.includes('store');
  return useMemo(
    () => ({
      /** The tool in hand can be pointed at stores. */
      isNodeTarget,
      chooseNode: (node: NodeId, keep = false) => {
        if (!touch(live, { type: 'node', node }, keep)) select({ type: 'node', node });
      },
      chooseLink: (from: NodeId, to: NodeId, at: AtPoint) => {
        const target = { type: 'link', from, to, both: true } as const;
        if (!touch(live, target, at.shiftKey)) openAt(live, { what: 'menu', target }, at);
      },
    }),
    [live, isNodeTarget],
  );
}
