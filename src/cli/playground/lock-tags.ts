// Remembers the resource group tags of in-flight lock requests. A store only echoes these tags in a deadlock's wait
// chain, so they are kept here instead of in the simulated cluster and its recording.

import type { Bytes } from '../../base/bytes.ts';
import type { Decoded, Encodable } from './wire/codec.ts';

type LockRequest = Decoded<'PessimisticLockRequest'>;

export class LockTags {
  readonly #inFlight = new Set<LockRequest>();

  add(request: LockRequest): void {
    if (request.context.resourceGroupTag !== '') this.#inFlight.add(request);
  }

  delete(request: LockRequest): void {
    this.#inFlight.delete(request);
  }

  /** Returns the error with each wait's tag added, if it is a deadlock. */
  addedTo(error: Encodable<'KeyError'>): Encodable<'KeyError'> {
    const waitChain = error.deadlock?.waitChain?.map((wait) => ({
      ...wait,
      resourceGroupTag: this.#tagOf(wait),
    }));
    return waitChain === undefined ? error : { deadlock: { ...error.deadlock, waitChain } };
  }

  #tagOf({ txn, key }: Encodable<'deadlock.WaitForEntry'>): Bytes | null {
    for (const { startVersion, mutations, context } of this.#inFlight)
      if (startVersion === txn && mutations.some((each) => each.key === key))
        return context.resourceGroupTag;
    return null;
  }
}
