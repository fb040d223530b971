// The store for running transactions step by step: each client's options, and the step being composed.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import { isRecord } from '../../../base/plain.ts';
import type { StepRequest } from '../../../projections/explanations/actions/offer.ts';
import { MODES, type StepKind } from '../../../sim/mark.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';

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

/** The options are stored for this tab only, so that they survive a reload and never surprise the next visitor. */
const STORAGE_KEY = 'txn-options';

function storedOptions(): StepsState['txnOptions'] {
  const stored = Object.entries(readLocal('sessionStorage', STORAGE_KEY) ?? {});
  return Object.fromEntries(
    stored.map(([client, value]) => {
      const options = isRecord(value) ? value : {};
      const mode = MODES.find((each) => each === options['mode']);
      const way: StepRequest['way'] = {
        ...(mode && { mode }),
        ...(options['asyncCommit'] === true && { asyncCommit: true }),
        ...(options['onePc'] === true && { onePc: true }),
      };
      return [client, way];
    }),
  );
}

export const useSteps = create<StepsState>()(() => ({
  txnOptions: storedOptions(),
  draft: null,
  sending: null,
}));

export const setDraft = (draft: StepDraft | null): void => useSteps.setState({ draft });

export function setTxnOptions(client: NodeId, options: StepRequest['way']): void {
  const txnOptions = { ...useSteps.getState().txnOptions, [client]: options };
  useSteps.setState({ txnOptions });
  writeLocal('sessionStorage', STORAGE_KEY, txnOptions);
}
