// The store for running transactions step by step: each client's options, and the step being composed.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import type { StepRequest } from '../../../projections/explanations/actions/offer.ts';
import type { StepKind } from '../../../sim/mark.ts';
import type { NodeId } from '../../../tikv/ids.ts';

export interface StepDraft {
  readonly client: NodeId;
  readonly does: Exclude<StepKind, 'commit' | 'rollback'>;
  /** For a write, the key is chosen before the value. */
  readonly key?: Bytes;
}

interface StepsState {
  /** Each client's options for its next transaction. If no mode is set, the client reuses its last transaction's mode. */
  readonly txnOptions: Readonly<Record<NodeId, StepRequest['way']>>;
  readonly draft: StepDraft | null;
  /** The client whose step the cluster is processing. */
  readonly sending: NodeId | null;
}

export const useSteps = create<StepsState>()(() => ({
  txnOptions: {},
  draft: null,
  sending: null,
}));

export const setDraft = (draft: StepDraft | null): void => useSteps.setState({ draft });

export const setTxnOptions = (client: NodeId, options: StepRequest['way']): void =>
  useSteps.setState(({ txnOptions }) => ({ txnOptions: { ...txnOptions, [client]: options } }));
