// What the visitor has chosen for the table of steps, and the step that they are putting together.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import type { StepWish } from '../../../projections/explanations/actions/offer.ts';
import type { StepKind } from '../../../sim/mark.ts';
import type { NodeId } from '../../../tikv/ids.ts';

export interface Draft {
  readonly client: NodeId;
  readonly does: Exclude<StepKind, 'commit' | 'rollback'>;
  /** A write has its key before its value. */
  readonly key?: Bytes;
}

interface StepsState {
  /** How each client begins its next transaction. Without a mode, it keeps that of its last one. */
  readonly ways: Readonly<Record<NodeId, StepWish['way']>>;
  readonly draft: Draft | null;
  /** The cluster is at work on this client's step. */
  readonly sending: NodeId | null;
}

export const useSteps = create<StepsState>()(() => ({ ways: {}, draft: null, sending: null }));

export const setDraft = (draft: Draft | null): void => useSteps.setState({ draft });

export const setWay = (client: NodeId, way: StepWish['way']): void =>
  useSteps.setState(({ ways }) => ({ ways: { ...ways, [client]: way } }));
