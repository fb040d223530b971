// The cluster-wide configuration that users set: the number and location of replicas, placement rules and store limits.
// It is stored on PD's disk. (PD: server/config/{config,persist_options}.go)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, StoreId } from '../ids.ts';
import { boundOf } from '../raftstore/key-space.ts';
import type { ConfigCommand, SetRules } from './command.ts';
import type { PdEvent } from './event.ts';
import {
  groupsProblem,
  type KeyRange,
  type PinnedRange,
  type Placement,
  type RuleGroup,
} from './placement-rules.ts';
import { StoreLimits, type StoreLimit } from './store-limit.ts';

/** The default location labels, from the widest level to the narrowest. (PD: location-labels, empty by default) */
const LOCATION_LABELS: readonly string[] = ['zone', 'rack', 'host'];

/** The placement configuration as stored on disk. Older disks have only the first two fields. */
export interface StoredPlacement {
  readonly maxReplicas: number;
  readonly locationLabels: readonly string[];
  readonly isolationLevel?: string;
  readonly rules?: readonly RuleGroup[];
  readonly limits?: readonly StoreLimit[];
  readonly pinned?: readonly PinnedRange[];
}

export type SavedPdConfig = ReturnType<PdConfig['save']>;

export class PdConfig {
  placement: Placement;
  readonly limits: StoreLimits;

  constructor({ placement, limits }: SavedPdConfig) {
    this.placement = placement;
    this.limits = new StoreLimits(limits);
  }

  static from(stored: Partial<StoredPlacement> & { maxReplicas: number }, now: Micros): PdConfig {
    const { maxReplicas, locationLabels = LOCATION_LABELS, isolationLevel = '' } = stored;
    const { rules = [], pinned = [] } = stored;
    const placement = withPinned({ maxReplicas, locationLabels, isolationLevel, rules }, pinned);
    const limits = StoreLimits.from(stored.limits ?? [], now).save();
    return new PdConfig({ placement, limits });
  }

  setMaxReplicas(maxReplicas: number): void {
    this.placement = { ...this.placement, maxReplicas };
  }

  /** Applies the command, or returns the reason why it cannot. */
  change(command: ConfigCommand, stores: readonly StoreId[], now: Micros): string | null {
    const { placement } = this;
    switch (command.type) {
      case 'location-labels': {
        const { labels: locationLabels } = command;
        if (placement.isolationLevel !== '' && !locationLabels.includes(placement.isolationLevel))
          return `${placement.isolationLevel} is the isolation level. Change that first: config set isolation-level ''`;
        this.placement = { ...placement, locationLabels };
        return null;
      }
      case 'isolation-level':
        if (command.label !== '' && !placement.locationLabels.includes(command.label))
          return `${command.label} is not a location label. Use one of: ${placement.locationLabels.join(', ')}`;
        this.placement = { ...placement, isolationLevel: command.label };
        return null;
      case 'set-rules':
        return this.#setRules([...this.#without(command.group), groupOf(command)]);
      case 'remove-rules': {
        const left = this.#without(command.group);
        return left.length === placement.rules.length
          ? `There are no placement rules named ${command.group}.`
          : this.#setRules(left);
      }
      case 'pin-regions':
      case 'unpin-regions': {
        const { pinned = [] } = placement;
        const others = pinned.filter(({ id }) => id !== command.id);
        if (command.type === 'unpin-regions' && others.length === pinned.length)
          return `No Regions are labeled as ${command.id}.`;
        const added =
          command.type === 'pin-regions' ? [{ id: command.id, ...rangeOf(command) }] : [];
        this.placement = withPinned(placement, [...others, ...added]);
        return null;
      }
      case 'store-limit': {
        const types =
          command.limit === null ? (['add-peer', 'remove-peer'] as const) : [command.limit];
        for (const store of command.store === null ? stores : [command.store])
          for (const type of types) this.limits.set({ store, type, rate: command.rate }, now);
        return null;
      }
    }
  }

  #without = (group: string): RuleGroup[] => this.placement.rules.filter(({ id }) => id !== group);

  #setRules(rules: readonly RuleGroup[]): string | null {
    const problem = groupsProblem(rules);
    if (problem !== null) return problem;
    const sorted = rules.toSorted((a, b) => (a.id < b.id ? -1 : 1));
    this.placement = { ...this.placement, rules: sorted };
    return null;
  }

  get event(): PdEvent {
    return { type: 'pd/config-changed', ...this.placement, limits: this.limits.stored() };
  }

  stored(): StoredPlacement {
    return { ...this.placement, limits: this.limits.stored() };
  }

  save() {
    return { placement: this.placement, limits: this.limits.save() };
  }
}

function withPinned(placement: Placement, pinned: readonly PinnedRange[]): Placement {
  const { maxReplicas, locationLabels, isolationLevel, rules } = placement;
  const others = { maxReplicas, locationLabels, isolationLevel, rules };
  return pinned.length === 0 ? others : { ...others, pinned };
}

/** Converts user keys to an encoded range. A null bound extends to the end of the whole key space, raw and transactional. */
function rangeOf({ from, to, space }: Pick<SetRules, 'from' | 'to' | 'space'>): KeyRange {
  const bound = (key: Bytes | null) => (key === null ? '' : boundOf(space, key));
  return { startKey: bound(from), endKey: bound(to) };
}

const groupOf = ({ group: id, rules, ...range }: SetRules): RuleGroup => ({
  id,
  ...rangeOf(range),
  rules,
});
