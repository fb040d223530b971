// A leader that has proposed a split, a merge or a membership change knows that the epoch will change before its next proposal
// is applied. A request that depends on that half of the epoch stays out of the log. It waits for the change, and is
// then rejected with the new Regions. (TiKV: raftstore/src/store/peer.rs CmdEpochChecker)

import { NONE } from '../../base/lists.ts';
import type { AdminCommand } from './admin-command.ts';

/** Which half of the epoch a command changes or depends on. */
export interface EpochHalves {
  readonly version: boolean;
  readonly confVer: boolean;
}

const NEITHER: EpochHalves = { version: false, confVer: false };
const VERSION: EpochHalves = { version: true, confVer: false };
const CONF_VER: EpochHalves = { version: false, confVer: true };
const BOTH: EpochHalves = { version: true, confVer: true };

/** What each admin command depends on, and what it changes. (util.rs admin_cmd_epoch_lookup) */
const EPOCHS: Readonly<
  Record<AdminCommand['type'], readonly [needs: EpochHalves, changes: EpochHalves]>
> = {
  'compact-log': [NEITHER, NEITHER],
  'compute-hash': [NEITHER, NEITHER],
  'verify-hash': [NEITHER, NEITHER],
  'change-peer': [CONF_VER, CONF_VER],
  'batch-split': [BOTH, VERSION],
  'prepare-merge': [BOTH, BOTH],
  'commit-merge': [BOTH, VERSION],
  'rollback-merge': [BOTH, VERSION],
};

export const epochNeeds = (type: AdminCommand['type']): EpochHalves => EPOCHS[type][0];
const epochChanges = (type: AdminCommand['type']): EpochHalves => EPOCHS[type][1];

/** Reads and writes care for the range alone. */
export const NEEDS_OF_WRITES: EpochHalves = VERSION;

interface Proposed {
  readonly type: AdminCommand['type'];
  readonly index: number;
  /** Writes that wait for it. */
  readonly tags: readonly number[];
}

export interface SavedChecker {
  readonly term: number;
  readonly proposed: readonly Proposed[];
}

export class CmdEpochChecker {
  #term: number;
  #proposed: readonly Proposed[];

  constructor(saved: SavedChecker = { term: 0, proposed: [] }) {
    this.#term = saved.term;
    this.#proposed = saved.proposed;
  }

  /** The entry that has to be applied first; null: nothing is in the way. */
  conflict(needs: EpochHalves, term: number): number | null {
    if (term !== this.#term) return null;
    const inTheWay = this.#proposed.findLast(({ type }) => {
      const changes = epochChanges(type);
      return (needs.version && changes.version) || (needs.confVer && changes.confVer);
    });
    return inTheWay?.index ?? null;
  }

  /** The command is in the log. */
  proposed(type: AdminCommand['type'], index: number, term: number): void {
    const { version, confVer } = epochChanges(type);
    if (!version && !confVer) return;
    const before = term === this.#term ? this.#proposed : [];
    this.#term = term;
    this.#proposed = [...before, { type, index, tags: [] }];
  }

  /** Parks a write until that entry is applied. */
  wait(index: number, tag: number): void {
    this.#proposed = this.#proposed.map((each) =>
      each.index === index ? { ...each, tags: [...each.tags, tag] } : each,
    );
  }

  /** Returns the index of the first such command that was proposed in this term and is not applied yet, or null. */
  pendingIndex(type: AdminCommand['type'], term: number): number | null {
    if (this.#proposed.length === 0 || term !== this.#term) return null;
    return this.#proposed.find((each) => each.type === type)?.index ?? null;
  }

  /** Everything up to `index` is applied: those who waited for it. */
  applied(index: number): readonly number[] {
    if (this.#proposed.length === 0) return NONE;
    const done = this.#proposed.filter((each) => each.index <= index);
    if (done.length > 0) this.#proposed = this.#proposed.filter((each) => each.index > index);
    return done.flatMap(({ tags }) => tags);
  }

  /** The term is over: those who waited may ask again. */
  leave(term: number): number[] {
    if (term === this.#term || this.#proposed.length === 0) return [];
    const left = this.#proposed.flatMap(({ tags }) => tags);
    this.#proposed = [];
    return left;
  }

  save(): SavedChecker {
    return { term: this.#term, proposed: this.#proposed };
  }
}
