// Defines the Timestamps figure: a chart of PD's timestamps, above a lane for each PD member and client. With
// `lanes-only`, it shows a Region's stores and their leases instead.

import { t } from '../../../../language/translate.ts';
import type { FigureDef } from '../kit/figure.ts';
import { laneOpHue } from './lane-words.ts';
import { timestampsFacts, type TimestampsFacts } from './timestamps-facts.ts';
import { timestampsText, timestampsVerdict } from './timestamps-words.ts';

export const TIMESTAMPS: FigureDef<TimestampsFacts> = {
  title: () => t('Timestamps'),
  parts: {
    bound: () => t('The bounds that PD has saved, as a staircase.'),
    clock: () => t('The bounds, and the clock of PD’s newest leader when it took over.'),
    'lanes-only': () => t('The Region’s stores and their leases, in place of PD and its chart.'),
    unsolved: () =>
      t(
        'Leaves out what explains a stale read: votes, late orders, and a timestamp that went back.',
      ),
  },
  marks: {
    newest: { hue: 'commit', about: () => t('The newest timestamp.') },
    earlier: { hue: 'ink', about: () => t('The highest timestamp before the newest one.') },
    bound: { hue: 'ink', about: () => t('The saved bound.') },
    jump: { hue: 'commit', about: () => t('Where PD’s newest leader began.') },
    leads: { hue: 'ink', about: () => t('How long PD’s newest leader has led.') },
    'lease-left': { hue: 'ink', about: () => t('The lease of a member of PD that has died.') },
    'waits-out': { hue: 'lock', about: () => t('Its successor’s wait for that lease to end.') },
    lease: {
      hue: 'commit',
      about: () => t('The newest lease of each highlighted store, or of all.'),
    },
    'no-lease': { hue: 'ink', about: () => t('A store that leads without a lease.') },
    suspended: { hue: 'lock', about: () => t('A lease that is suspended for a transfer.') },
    overlap: { hue: 'fault', about: () => t('The time in which two stores have a lease.') },
    election: { hue: 'election', about: () => t('The newest election.') },
    vote: { hue: 'election', about: () => t('The newest vote.') },
    order: { hue: 'election', about: () => t('The order to take over, on its way.') },
    cut: { hue: 'fault', about: () => t('The newest cut of a leader’s links.') },
    restart: { hue: 'ink', about: () => t('The newest restart.') },
    read: { hue: 'commit', about: () => t('The newest read.') },
    write: { hue: 'replication', about: () => t('The newest write.') },
    timestamp: { hue: 'lock', about: () => t('A client’s newest wait for a timestamp.') },
  },
  handles: {
    clock: () => t('A member’s clock, as in `clock:pd2`. The values are offsets in milliseconds.'),
    time: () =>
      t('A moment on a lane, as in `time:c1`. The values are milliseconds after the fork.'),
  },
  handleUnits: { clock: 'ms', time: 'ms' },
  facts: timestampsFacts,
  verdict: timestampsVerdict,
  text: timestampsText,
  hues({ operations, oracle }) {
    const read = operations.findLast(({ kind }) => kind === 'read');
    const takeover = oracle?.takeover ?? null;
    const isBehind = takeover !== null && takeover.startMs <= takeover.found.ms;
    return {
      'mark:read': read === undefined ? 'commit' : laneOpHue(read),
      'mark:newest': oracle?.stamps.at(-1)?.isBack === true ? 'fault' : 'commit',
      'mark:jump': isBehind ? 'fault' : 'commit',
    };
  },
};
