// The store that the tool in hand points at, so that its cost can be shown before it is used.

import { useEffect, useMemo } from 'react';
import { create } from 'zustand';
import { untilChange } from '../../../projections/state/until-change.ts';
import type { StableWorld } from '../../../projections/state/world.ts';
import { costWords, type Cost, type Loss } from '../../../projections/status/cost-words.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { useModel } from '../../world/live.ts';
import { useViewer, type Tool } from '../../viewer/viewer-store.ts';
import { targetOf } from './open-menu.ts';
import { lossOf } from './tool-work.ts';

interface Aim {
  readonly store: NodeId | null;
  /** A finger cannot hover, so the first tap only aims, and a sheet asks before the tool is used. */
  readonly asksFirst: boolean;
}

export const useAim = create<Aim>()(() => ({ store: null, asksFirst: false }));

/** Follows the pointer and the focus while a tool is in hand. */
export function useAiming(): void {
  useEffect(() => {
    const stop = new AbortController();
    const aim = ({ target: element }: Event) => {
      const [target] = targetOf(element) ?? [];
      if (useAim.getState().asksFirst) return;
      useAim.setState({ store: target?.type === 'node' ? target.node : null });
    };
    for (const type of ['pointerover', 'pointermove', 'focusin'])
      document.addEventListener(type, aim, { signal: stop.signal });
    return () => {
      stop.abort();
      useAim.setState({ store: null });
    };
  }, []);
}

export interface Aimed extends Cost {
  readonly loss: Loss;
  readonly store: NodeId;
}

function aimedAt(world: StableWorld, tool: Tool | null, store: NodeId | null): Aimed | null {
  const loss = tool === null || store === null ? null : lossOf(world, tool, store);
  return loss === null || store === null ? null : { ...costWords(world, loss, store), loss, store };
}

/** Null unless a tool that takes a store away points at one. */
export function useCost(): Aimed | null {
  const tool = useViewer((viewer) => viewer.tool);
  const store = useAim((aim) => aim.store);
  return useModel(
    useMemo(() => untilChange((world) => aimedAt(world, tool, store)), [tool, store]),
  );
}
