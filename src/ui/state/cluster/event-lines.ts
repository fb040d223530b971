// A source's event list. The first screen does not wait for its sentences, so the records that come before them are kept and
// listed afterward.

import type { EventList } from '../../../projections/explanations/events/event-list.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Line } from '../../../projections/topics/wording/line.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { soonModule } from '../../components/soon.ts';
import { isEmbedScreen } from '../../navigation/opening-query.ts';

const listing = soonModule(() => import('../../../projections/explanations/events/event-list.ts'));

const NO_LINES: readonly Line[] = [];

export class EventLines {
  #list: EventList | null = null;
  /** Until there is a list: the world in which it begins, and the records since. */
  #unlisted: { readonly begin: World; readonly records: JournalRecord[] };

  constructor(begin: World) {
    this.#unlisted = { begin: keepWorld(begin), records: [] };
  }

  /** The newest lines, oldest first. */
  get lines(): readonly Line[] {
    return this.#caughtUp()?.list.lines ?? NO_LINES;
  }

  /** Call it before `foldRecord`: `world` is as it was before the record. */
  take(world: World, record: JournalRecord): void {
    const ready = this.#caughtUp();
    if (ready !== null) ready.code.listRecord(ready.list, world, record);
    // An embed never loads the list, so its records would pile up.
    else if (!isEmbedScreen()) this.#unlisted.records.push(record);
  }

  /** Another history goes on from `begin`. It shares the first `shared` records, of which `kept` are the newest. */
  rewind(begin: World, shared: number, kept: readonly JournalRecord[]): void {
    const ready = this.#caughtUp();
    if (ready === null) this.#unlisted = { begin: keepWorld(begin), records: [] };
    else this.#list = ready.code.rewoundList(ready.list, begin, { shared, kept });
  }

  #caughtUp() {
    const { code } = listing.getState();
    if (code === null) return null;
    if (this.#list === null) {
      const { begin: world, records } = this.#unlisted;
      this.#list = code.newEventList();
      for (const record of records.splice(0)) {
        code.listRecord(this.#list, world, record);
        foldRecord(world, record);
      }
    }
    return { code, list: this.#list };
  }
}
