// Defines Tune's four controls. Each stands for several settings that must change together on a running cluster.

import { microsOf, type SettingChanges, type SettingName, type Settings } from './config.ts';

export const TUNE_CONTROLS = ['replicas', 'delay', 'timeout', 'region-size'] as const;

export type TuneControl = (typeof TUNE_CONTROLS)[number];

/** `value` is a count of replicas, a one-way delay or a timeout in microseconds, or the keys at which a Region splits. */
export interface Tuning {
  readonly control: TuneControl;
  readonly value: number;
}

/** A control accepts the values from `least` to `most` that are a whole number of steps above `least`. */
export interface TuneRange {
  readonly least: number;
  readonly most: number;
  readonly step: number;
}

const TICK = 'raftstore.raft-base-tick-interval';
const ELECTION_TICKS = 'raftstore.raft-election-timeout-ticks';
const LEASE = 'raftstore.raft-store-max-leader-lease';
const LEASE_CHECK = 'raftstore.check-leader-lease-interval';

/** The settings that follow the tick, and that a user may also change one by one. */
export const LEASE_SETTINGS = [LEASE, LEASE_CHECK] as const;

/** The settings that only Tune can change while a cluster runs, each with the control that does. */
export const TUNED_ONLY: Partial<Record<SettingName, TuneControl>> = {
  [TICK]: 'timeout',
  'network.latency': 'delay',
  'network.jitter': 'delay',
};

/** Loom's default ratio of bytes to keys. Ordinary rows are smaller than this, so the key count decides a split. */
const BYTES_PER_KEY = 128;
/** PD merges a Region that has shrunk to this share of its limit, which is less than either part of a split. */
const MERGE_SHARE = 1 / 8;
/** The bytes that a Region may have for each key of the merge threshold, as in Loom's defaults. */
const MERGE_BYTES_PER_KEY = 144;

/** Returns the value that the settings give a control. */
export function tunedValue(settings: Settings, control: TuneControl): number {
  switch (control) {
    case 'replicas':
      return settings['replication.max-replicas'];
    case 'delay':
      return microsOf(settings['network.latency']);
    case 'timeout':
      return microsOf(settings[TICK] * settings[ELECTION_TICKS]);
    case 'region-size':
      return settings['coprocessor.region-max-keys'];
  }
}

export function tuneRange(settings: Settings, control: TuneControl): TuneRange {
  switch (control) {
    case 'replicas':
      return { least: 1, most: 7, step: 2 };
    case 'delay':
      return { least: 1000, most: 1_000_000, step: 1000 };
    case 'timeout': {
      // A tick is a whole number of milliseconds, and the timeout keeps its number of ticks.
      const step = microsOf(settings[ELECTION_TICKS]);
      const least = Math.ceil(20_000 / step) * step;
      return { least, most: Math.floor(10_000_000 / step) * step, step };
    }
    case 'region-size':
      // Below six keys, a part of a split could be small enough for PD to merge it again.
      return { least: 6, most: 100_000, step: 1 };
  }
}

/** Whether a control accepts the value. A cluster may always return to the delay and the timeout that it began with. */
export function isTunable(first: Settings, { control, value }: Tuning): boolean {
  if (isTiming(control) && value === tunedValue(first, control)) return true;
  const { least, most, step } = tuneRange(first, control);
  return value >= least && value <= most && (value - least) % step === 0;
}

/** Whether the control changes settings that `config set` cannot, and may give them values that no cluster can begin with. */
export const isTiming = (control: TuneControl): boolean =>
  control === 'delay' || control === 'timeout';

/**
 * Returns the settings that a tuning changes. Times keep the proportions of the cluster's `first` settings, so that
 * rounding does not add up over several changes.
 */
export function tunedSettings(
  { first, current }: { readonly first: Settings; readonly current: Settings },
  { control, value }: Tuning,
): SettingChanges {
  const scaled = (ms: number): number => Math.floor((ms * value) / tunedValue(first, control));
  switch (control) {
    case 'replicas':
      return { 'replication.max-replicas': value };
    case 'delay':
      return {
        'network.latency': scaled(first['network.latency']),
        'network.jitter': scaled(first['network.jitter']),
      };
    case 'timeout':
      return {
        [TICK]: scaled(first[TICK]),
        [LEASE]: Math.max(1, scaled(first[LEASE])),
        [LEASE_CHECK]: Math.max(1, scaled(first[LEASE_CHECK])),
      };
    case 'region-size':
      return regionSizes(value, current['schedule.max-merge-region-keys'] > 0);
  }
}

function regionSizes(maxKeys: number, isMerging: boolean): SettingChanges {
  const splitKeys = Math.round((2 * maxKeys) / 3);
  const mergeKeys = Math.max(1, Math.floor(maxKeys * MERGE_SHARE));
  return {
    'coprocessor.region-max-keys': maxKeys,
    'coprocessor.region-split-keys': splitKeys,
    'coprocessor.region-max-size': maxKeys * BYTES_PER_KEY,
    'coprocessor.region-split-size': splitKeys * BYTES_PER_KEY,
    ...(isMerging && {
      'schedule.max-merge-region-keys': mergeKeys,
      'schedule.max-merge-region-size': mergeKeys * MERGE_BYTES_PER_KEY,
    }),
  };
}
