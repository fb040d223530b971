// Keeps requests out of the log if they are bound to fail. Once a leader has proposed a split, a merge or a membership
// change, it knows that the epoch is about to change. A write that depends on the old epoch waits for that change, and is
// then rejected with an error that describes the updated Region. (TiKV: raftstore/src/store/peer.rs CmdEpochChecker)

import { NONE } from '../../base/lists.ts';
import type { AdminCommand } from './admin-command.ts';

/** Says which of the epoch's two counters a command changes or depends on. */
export interface EpochCounters {
  readonly version: boolean;
  readonly confVer: boolean;
}

const NEITHER: EpochCounters = { version: false, confVer: false };
const VERSION: EpochCounters = { version: true, confVer: false };
const CONF_VER: EpochCounters = { version: false, confVer: true };
const BOTH: EpochCounters = { version: true, confVer: true };

/**
 * Lists the counters that each admin command depends on, and the ones that it changes. (TiKV: util.rs
 * admin_cmd_epoch_lookup)
 */
const EPOCHS: Readonly<
  Record<AdminCommand['type'], readonly [needs: EpochCounters, changes: EpochCounters]>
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

export const epochNeeds = (type: AdminCommand['type']): EpochCounters => EPOCHS[type][0];
const epochChanges = (type: AdminCommand['type']): EpochCounters => EPOCHS[type][1];

/** A write depends only on the Region's key range, so membership changes do not affect it. */
export const WRITE_EPOCH_NEEDS: EpochCounters = VERSION;

interface Proposed {
  readonly type: AdminCommand['type'];
  readonly index: number;
  /** The tags of the writes that are waiting for this command to be applied. */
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

  /** Returns the index of a pending entry that will change one of the needed counters, or null if there is none. */
  conflict(needs: EpochCounters, term: number): number | null {
    if (term !== this.#term) return null;
    const conflicting = this.#proposed.findLast(({ type }) => {
      const changes = epochChanges(type);
      return (needs.version && changes.version) || (needs.confVer && changes.confVer);
    });
    return conflicting?.index ?? null;
  }

  /** Remembers a newly proposed admin command if it will change the epoch. */
  proposed(type: AdminCommand['type'], index: number, term: number): void {
    const { version, confVer } = epochChanges(type);
    if (!version && !confVer) return;
    const before = term === this.#term ? this.#proposed : [];
    this.#term = term;
    this.#proposed = [...before, { type, index, tags: [] }];
  }

  /** Makes a write wait until the entry at `index` is applied. */
  wait(index: number, tag: number): void {
    this.#proposed = this.#proposed.map((each) =>
      each.index === index ? { ...each, tags: [...each.tags, tag] } : each,
    );
  }

  /**
   * Returns the index of the first unapplied command of this type that was proposed in `term`, or null if there is
   * none.
   */
  pendingIndex(type: AdminCommand['type'], term: number): number | null {
    if (this.#proposed.length === 0 || term !== this.#term) return null;
    return this.#proposed.find((each) => each.type === type)?.index ?? null;
  }

  /** Forgets the commands up to `index`, which are now applied, and returns the writes that were waiting for them. */
  applied(index: number): readonly number[] {
    if (this.#proposed.length === 0) return NONE;
    const done = this.#proposed.filter((each) => each.index <= index);
    if (done.length > 0) this.#proposed = this.#proposed.filter((each) => each.index > index);
    return done.flatMap(({ tags }) => tags);
  }

  /** If the term has changed, forgets all pending commands and returns the writes that were waiting for them. */
  leave(term: number): number[] {
    if (term === this.#term || this.#proposed.length === 0) return [];
    const waiting = this.#proposed.flatMap(({ tags }) => tags);
    this.#proposed = [];
    return waiting;
  }

  save(): SavedChecker {
    return { term: this.#term, proposed: this.#proposed };
  }
}
