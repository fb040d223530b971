// Queues the programs' requests before they enter the cluster. The simulation finishes all work at one instant before
// moving on, so a TSO request would wait for every request that entered with it. Store requests are therefore admitted a
// few at a time. The ports limit the queue's length with `IN_FLIGHT_MAX`.

import { requestKeys } from '../../projections/topics/programs/wire.ts';
import type { OutsideRequest } from '../../tikv/client/outside.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { CommandSize } from './command-size.ts';

export interface QueuedRequest {
  readonly request: OutsideRequest;
  readonly size: CommandSize;
}

/** Work is measured in written keys. One written key costs about as much as this many bytes, or this many scanned keys. */
const BYTES_PER_KEY = 400;
const SCANNED_PER_KEY = 16;
const SMALL_WORK_MAX = 32;
const WORK_PER_ROUND = 256;
/** Roughly how long a write takes to be applied. Only then does its CPU cost show up as lag. */
const WRITE_TIME: Micros = 5000;
/** The pause after a full batch, so that calls that piled up behind it are served before the next batch starts. */
const PAUSE: Micros = 6000;

function workOf({ request: { message }, size }: QueuedRequest): number {
  const scanned = 'request' in message && 'limit' in message.request ? message.request.limit : 0;
  // Cap a scan's cost at half a round, because scans often find far fewer keys than their limit.
  const scanning = Math.min(scanned / SCANNED_PER_KEY, WORK_PER_ROUND / 2);
  return requestKeys(message).length + size.bytes / BYTES_PER_KEY + scanning;
}

export const isLarge = (queued: QueuedRequest): boolean => workOf(queued) > SMALL_WORK_MAX;

class Lane<Item> {
  readonly waiting: { readonly item: Item; readonly work: number }[] = [];
  #opensAt: Micros = 0;
  #needsPause = false;

  /**
   * Takes a batch of the oldest requests. After a full batch, it takes none until that batch is done and a short pause
   * has passed.
   */
  takeShare(now: Micros, due: Micros): Item[] {
    if (now < this.#opensAt) return [];
    if (this.#needsPause) {
      this.#needsPause = false;
      this.#opensAt = due + PAUSE;
      return [];
    }
    let count = 0;
    let work = 0;
    while (count < this.waiting.length && work < WORK_PER_ROUND)
      work += this.waiting[count++]!.work;
    this.#needsPause = work >= WORK_PER_ROUND;
    if (this.#needsPause) this.#opensAt = now + WRITE_TIME;
    return this.waiting.splice(0, count).map(({ item }) => item);
  }
}

export class RequestQueue<Item extends QueuedRequest> {
  readonly #toPd: Item[] = [];
  /** Small requests have their own lane, so that they can overtake another program's bulk load. */
  readonly #small = new Lane<Item>();
  readonly #large = new Lane<Item>();

  get isEmpty(): boolean {
    return this.#toPd.length + this.#small.waiting.length + this.#large.waiting.length === 0;
  }

  add(item: Item): void {
    if (item.request.message.type === 'pd-request') return void this.#toPd.push(item);
    const work = workOf(item);
    (work <= SMALL_WORK_MAX ? this.#small : this.#large).waiting.push({ item, work });
  }

  takeLarge(matches: (item: Item) => boolean): Item[] {
    const taken: Item[] = [];
    for (const each of this.#large.waiting.splice(0))
      if (matches(each.item)) taken.push(each.item);
      else this.#large.waiting.push(each);
    return taken;
  }

  takeForPd(): Item[] {
    return this.#toPd.splice(0);
  }

  /** Takes the store requests for one simulation round. `due` is the time at which the next round will end. */
  takeForStores(now: Micros, due: Micros): Item[] {
    return [...this.#small.takeShare(now, due), ...this.#large.takeShare(now, due)];
  }
}
