// Defines the legend's entries: a small drawing and a meaning for every mark (visual symbol) in the pictures. Pictures
// tag their marks with `data-mark`.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { EntryState } from '../../../projections/topics/raft/entry-state.ts';
import { LogCell } from '../../drawing/log-strip.tsx';

export interface LegendMark {
  /** The values of `data-mark` that this entry explains. The first is its id. */
  readonly names: readonly string[];
  readonly words: string;
  /** The drawing fits a 32 by 22 box. */
  readonly drawing: ReactNode;
}

export interface LegendGroup {
  readonly heading: string;
  readonly marks: readonly LegendMark[];
}

const mark = (names: string, words: string, drawing: ReactNode): LegendMark => ({
  names: names.split(' '),
  words,
  drawing,
});

/** Returns the CSS value of a theme color. */
const paint = (name: string): string => (name === 'none' ? name : `var(--${name})`);

const box = (fill: string, stroke = 'none', dashes?: string) => (
  <rect
    x="1"
    y="1"
    width="30"
    height="20"
    rx="3.5"
    fill={paint(fill)}
    stroke={paint(stroke)}
    strokeWidth="1.4"
    strokeDasharray={dashes}
  />
);

const entry = (state: EntryState, words: string): LegendMark =>
  mark(
    state === 'disk' ? 'on-disk' : state,
    words,
    <foreignObject width="31" height="22">
      <LogCell state={state} style={{ minHeight: 22 }} />
    </foreignObject>,
  );

const line = (d: string, stroke: string, width = 1.2, dashes?: string) => (
  <path d={d} fill="none" stroke={paint(stroke)} strokeWidth={width} strokeDasharray={dashes} />
);

const layered = (under: ReactNode, over: ReactNode) => (
  <>
    {under}
    {over}
  </>
);

const RIM = 'M16 4a7 7 0 1 1-7 7';

const LINK = 'M1 11H31';

const stores = (): LegendMark[] => [
  mark('leader', t('Leader'), box('inv', 'inv')),
  mark('follower', t('Follower'), box('raised', 'ink2')),
  // Untranslated: the first argument lists `data-mark` values.
  mark('candidate pre-candidate', t('Candidate'), box('election-soft', 'election')),
  mark('learner', t('Learner, which has no vote'), box('raised', 'ink2', '1.5 3')),
  mark('empty', t('A replica that has no data yet'), box('raised', 'muted', '3 2.5')),
  // Untranslated: the first argument lists `data-mark` values.
  mark('down destroyed', t('Down'), box('paper', 'fault', '3 2.5')),
  mark(
    'paused',
    t('Paused'),
    layered(box('raised', 'lock', '3 2.5'), line('M13.5 6v10M18.5 6v10', 'lock', 2.5)),
  ),
  mark('key', t('A key and its value'), box('cloth', 'cloth')),
  mark('decided', t('Committed, and about to be applied here'), box('none', 'commit')),
  mark('fresh', t('Just written'), box('commit-soft', 'commit')),
  mark('missed', t('A write that this store missed'), box('none', 'line2', '3 2.5')),
  mark(
    'not-kept',
    t('A value that the picture no longer keeps'),
    layered(box('none', 'line2', '3 2.5'), line('M11 11h10', 'muted', 2, '2 2')),
  ),
  mark('timer', t('Time until an election. Each heartbeat refills it.'), line(RIM, 'election', 3)),
  mark('lease', t('The leader’s lease'), layered(box('inv'), line(RIM, 'commit', 3))),
  mark('power', t('A store’s power switch'), line('M16 3v8M11.5 6a7 7 0 1 0 9 0', 'ink2', 1.6)),
];

const pill = (hue: string, dashes?: string) =>
  layered(
    <rect
      x="1"
      y="4"
      width="30"
      height="14"
      rx="7"
      fill={`var(--${hue}-soft)`}
      stroke={`var(--${hue})`}
      strokeDasharray={dashes}
    />,
    line('M7 11h11m4-3l3 3-3 3', hue),
  );

const messages = (): LegendMark[] => [
  mark('link', t('A link between two nodes'), line(LINK, 'line2', 2)),
  mark('link-down', t('A link to a store that is down'), line(LINK, 'line2', 2, '4 4')),
  mark('cut', t('A link that is cut'), line(LINK, 'fault', 2, '4 4')),
  mark('tear', t('A partition: no message crosses it'), line('M19 1l-6 5 6 5-6 5 6 5', 'fault', 2)),
  mark(
    'tick',
    t('A heartbeat or another routine message'),
    <circle cx="16" cy="11" r="4" fill={paint('muted')} />,
  ),
  // Untranslated: the first argument lists `data-mark` values.
  mark('message move', t('A message, and where it is going'), pill('replication')),
  mark('doomed', t('A message that will be lost'), pill('fault', '4 3')),
];

const logs = (): LegendMark[] => [
  entry('applied', t('A log entry, committed and applied')),
  entry('committed', t('Committed, but not applied yet')),
  mark(
    'commit-line',
    t('This replica knows that the entries up to here are committed'),
    line('M16 1v20', 'commit', 4),
  ),
  entry('disk', t('On disk, but not committed')),
  entry('memory', t('Only in memory')),
  entry('compacted', t('Older entries, compacted away')),
];

const regions = (): LegendMark[] => [
  mark('thread', t('A Region’s Raft group'), line('M16 1v20', 'line2', 2)),
  mark(
    'meter',
    t('How full a Region is. It splits when it is full.'),
    layered(line(LINK, 'line', 6), line('M1 11H19', 'muted', 6)),
  ),
  mark(
    'stripe',
    t('Regions too narrow for cards: bold where a store leads'),
    layered(line('M8 1v20M24 1v20', 'line2', 4), line('M16 1v20', 'inv', 4)),
  ),
  mark(
    'flow',
    t('Requests to a replica: closer dots mean more'),
    line(LINK, 'replication', 5, '3 6'),
  ),
  mark(
    'queue',
    t('A request in a store’s queue'),
    <circle cx="16" cy="11" r="5" fill="var(--replication)" />,
  ),
  mark(
    'key-wait',
    t('A write that waits for an earlier write of its key'),
    <path d="M11.5 6.5h9v9h-9z" fill="var(--lock-soft)" stroke="var(--lock)" strokeWidth="1.3" />,
  ),
  mark(
    'busy',
    t('A store’s processor in the last second: serving, then copying'),
    layered(line('M1 11H27', 'line2', 10), line('M1 11H15', 'inv', 10)),
  ),
  mark('heat', t('A hot Region'), box('fault-soft')),
  mark(
    'lock',
    t('A locked key, with the value that waits'),
    layered(
      box('lock-soft', 'lock'),
      line('M12 10h8v6h-8zM13.5 10V8a2.5 2.5 0 0 1 5 0v2', 'lock-text'),
    ),
  ),
  mark('undone', t('A write that was just undone'), box('fault-soft', 'fault', '3 2.5')),
  mark('served', t('The store that answered a stale read alone'), line(LINK, 'commit', 2.5)),
  mark('wait', t('What a client waits for'), line('M2 11H30', 'lock', 2.5, '4 4')),
];

const bar = (
  <rect
    x="1"
    y="4"
    width="23"
    height="14"
    rx="2"
    fill="var(--replication-soft)"
    stroke="var(--replication)"
  />
);

/** A write's bar, with a circle at its end that shows the outcome. */
const ended = (fill: string, sign: string) => (
  <>
    {bar}
    <circle cx="24" cy="11" r="7" fill={paint(fill)} />
    {line(sign, 'paper', 1.5)}
  </>
);

const timeline = (): LegendMark[] => [
  mark('write-waiting', t('A write that waits'), bar),
  mark('write-done', t('A write that is done'), ended('commit-text', 'M21 11l2 2.5 4-5')),
  mark('write-failed', t('A write that failed'), ended('fault-text', 'M21 8l6 6m0-6l-6 6')),
  mark(
    'write-unknown',
    t('A write whose outcome is unknown'),
    ended('lock-text', 'M22 9a2 2 0 1 1 2 2v1.5m0 1.5v1.5'),
  ),
  mark('writes', t('Many writes that are done'), line('M8 20v-9m8 9V3m8 17v-13', 'commit', 6)),
  mark('elected', t('A leader was elected'), line('M16 1v20', 'election', 3)),
  mark('campaign', t('A store asked for votes'), line('M16 6l5 5-5 5-5-5z', 'election', 1.6)),
  mark('elections', t('Elections in all Regions'), line('M8 20v-9m8 9V3m8 17v-5', 'election', 6)),
  mark('fault', t('A fault'), line('M16 1v20', 'fault', 2)),
  mark('mend', t('A repair'), line('M16 1v20', 'ink2', 1.5, '2 2')),
  mark('asked', t('Another command'), <path d="M11 7h10l-5 9z" fill="var(--muted)" />),
  mark('split', t('A split or a merge'), line('M16 1v20', 'ink', 1.5, '3 2.5')),
  mark(
    'squeezed',
    t('From here on, time is squeezed'),
    line('M15 1l-4 20m10-20l-4 20', 'muted', 1),
  ),
];

export const markGroups = (): LegendGroup[] => [
  { heading: t('Stores'), marks: stores() },
  { heading: t('Links and messages'), marks: messages() },
  { heading: t('Logs'), marks: logs() },
  { heading: t('Regions and transactions'), marks: regions() },
  { heading: t('The timeline'), marks: timeline() },
];
