// Every mark of the pictures, with a small drawing and its meaning. A picture names its marks by `data-mark`.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { MessageLook } from '../../drawing/message-look.ts';
import { MessageMark } from '../../views/ring/message-mark.tsx';
import { VoteMark } from '../../views/ring/vote-mark.tsx';

export interface Mark {
  /** The values of `data-mark` that it explains. The first is its name. */
  readonly names: readonly string[];
  readonly words: string;
  /** It is drawn in a box of 32 by 22. */
  readonly drawing: ReactNode;
}

export interface MarkGroup {
  readonly heading: string;
  readonly marks: readonly Mark[];
}

const mark = (names: string, words: string, drawing: ReactNode): Mark => ({
  names: names.split(' '),
  words,
  drawing,
});

const at = (x: number, drawing: ReactNode) => <g transform={`translate(${x} 11)`}>{drawing}</g>;

const box = (fill: string, stroke = 'none', dashes?: string) => (
  <rect
    x="1"
    y="1"
    width="30"
    height="20"
    rx="3.5"
    fill={fill}
    stroke={stroke}
    strokeWidth="1.4"
    strokeDasharray={dashes}
  />
);

const tile = (fill: string, foot: string) => (
  <>
    <rect x="1" y="2" width="30" height="18" rx="1.5" fill={fill} />
    <rect x="1" y="18" width="30" height="2" fill={foot} />
  </>
);

const line = (d: string, stroke: string, width = 1.2, dashes?: string) => (
  <path d={d} fill="none" stroke={stroke} strokeWidth={width} strokeDasharray={dashes} />
);

const both = (under: ReactNode, over: ReactNode) => (
  <>
    {under}
    {over}
  </>
);

const HATCH = 'url(#legend-hatch)';
const LANES = 'M1 7H31M1 15H31';
const CROSS = 'M12 7l8 8M20 7l-8 8';

const dial = (track: string, arc: string) =>
  both(
    <circle cx="16" cy="11" r="6.5" fill="none" stroke={track} strokeWidth="3" />,
    line('M16 4.5A6.5 6.5 0 1 1 9.5 11', arc, 3),
  );

const stores = (): Mark[] => [
  mark('leader', t('Leader'), box('var(--inv)', 'var(--inv)')),
  mark('follower', t('Follower'), box('var(--raised)', 'var(--ink2)')),
  // Untranslated: these are the names of marks.
  mark('candidate pre-candidate', t('Candidate'), box('var(--raised)', 'var(--election)', '4 2.4')),
  mark('learner', t('Learner, which has no vote'), box('var(--raised)', 'var(--ink2)', '1.5 3')),
  mark('empty', t('A replica that has no data yet'), box('var(--raised)', 'var(--muted)', '3 2.5')),
  // Untranslated: these are the names of marks.
  mark('down destroyed', t('Down'), box(HATCH, 'var(--muted)', '2 2')),
  mark(
    'paused',
    t('Paused'),
    both(box('var(--raised)', 'var(--ink2)'), line('M13.5 6v10M18.5 6v10', 'var(--lock)', 2.5)),
  ),
  mark('key', t('A key and its value'), box('var(--cloth)', 'var(--cloth)')),
  mark('fresh', t('Just written'), box('var(--commit-soft)', 'var(--commit)')),
  mark('missed', t('A write that this store missed'), box('none', 'var(--line2)', '3 2.5')),
  mark(
    'not-kept',
    t('A value that the picture no longer keeps'),
    both(box('none', 'var(--line2)', '3 2.5'), line('M11 11h10', 'var(--muted)', 2, '2 2')),
  ),
  mark(
    'votes',
    t('Votes: given, on the way, missing'),
    both(
      both(
        at(6, <VoteMark state="has" radius={4} />),
        at(16, <VoteMark state="coming" radius={4} />),
      ),
      at(26, <VoteMark state="none" radius={4} />),
    ),
  ),
  mark('timer', t('Time until an election'), dial('var(--cloth)', 'var(--ink2)')),
  mark(
    'lease',
    t('The leader’s lease'),
    both(box('var(--inv)'), dial('var(--inv-line)', 'var(--inv-commit)')),
  ),
  mark(
    'writing',
    t('Writing to disk'),
    both(
      <rect x="10.5" y="10" width="11" height="7" fill="var(--replication)" />,
      line('M10 6c0-2.6 12-2.6 12 0v10c0 2.6-12 2.6-12 0zM10 6c0 2.6 12 2.6 12 0', 'var(--muted)'),
    ),
  ),
  mark(
    'joint',
    t('The old and the new voters'),
    both(
      <rect className="voters-new" x="9" y="2" width="22" height="18" rx="3" />,
      <rect className="voters-old" x="1" y="5" width="20" height="12" rx="3" />,
    ),
  ),
];

const PLAIN: MessageLook = {
  body: 'disc',
  filled: true,
  tone: 'muted',
  sign: null,
  beads: 0,
  doomed: false,
};

const message = (look: Partial<MessageLook>, x = 15) =>
  at(x, <MessageMark look={{ ...PLAIN, ...look }} radius={5} heading={0} />);

const ringed = (className: string) =>
  both(message({}), <circle className={className} cx="15" cy="11" r="9" />);

const messages = (): Mark[] => [
  mark(
    // Untranslated: these are the names of marks.
    'link heartbeat',
    t('A link, with a heartbeat'),
    both(line(LANES, 'var(--line2)'), line('M16 2v10', 'var(--muted)', 2)),
  ),
  mark('link-down', t('A link to a store that is down'), line(LANES, 'var(--line2)', 1.4, '2 3.5')),
  mark(
    'cut',
    t('A link that is cut'),
    both(line('M1 11H31', 'var(--fault)', 1.5, '5 3.4'), line(CROSS, 'var(--fault)', 2)),
  ),
  mark(
    'tear',
    t('A partition: no message crosses it'),
    line('M19 1l-6 5 6 5-6 5 6 5', 'var(--fault)', 2),
  ),
  mark('tick', t('A heartbeat or a routine report'), line('M16 6v10', 'var(--muted)', 2)),
  mark(
    'message',
    t('A message, and where it is going'),
    both(
      <rect
        x="1"
        y="4"
        width="30"
        height="14"
        rx="7"
        fill="var(--replication-soft)"
        stroke="var(--replication)"
      />,
      line('M7 11h11m4-3l3 3-3 3', 'var(--replication)'),
    ),
  ),
  mark('request', t('A request'), message({})),
  mark(
    'answer',
    t('A reply: yes or no'),
    both(message({ filled: false, sign: '+' }, 6), message({ filled: false, sign: '−' }, 22)),
  ),
  mark('client', t('To or from a client'), message({ body: 'diamond' })),
  mark('pd', t('To or from PD'), message({ body: 'square' })),
  mark('doomed', t('A message that will be lost'), message({ doomed: true, tone: 'fault' })),
  mark('lost', t('A message was lost here'), line(CROSS, 'var(--fault)', 2)),
  mark('held', t('A message that is held'), ringed('message-held')),
  mark('delayed', t('A message that is delayed'), ringed('message-delayed')),
  mark(
    'twin',
    t('A message that was sent twice'),
    both(message({}, 11), <g opacity="0.6">{message({}, 19)}</g>),
  ),
];

const logs = (): Mark[] => [
  mark('applied', t('A log entry, committed and applied'), tile('var(--cloth)', 'var(--ink2)')),
  mark('committed', t('Committed, but not applied yet'), tile('var(--cloth)', 'var(--cloth)')),
  mark(
    'on-disk',
    t('On disk, but not committed'),
    box('var(--paper)', 'var(--replication)', '4 2.5'),
  ),
  mark('memory', t('Only in memory'), box('none', 'var(--replication)', '1.5 2.5')),
  mark('compacted', t('Older entries, compacted away'), box(HATCH, 'var(--line2)')),
];

const regions = (): Mark[] => [
  mark('thread', t('A Region’s Raft group'), line('M2 6v9h28V6M16 6v9', 'var(--line2)', 2)),
  mark(
    'stripe',
    t('Regions that are not open: bold where a store leads'),
    both(line('M1 5H31M1 17H31', 'var(--line2)', 4), line('M1 11H31', 'var(--inv)', 4)),
  ),
  mark('heat', t('A hot Region'), box('var(--fault-soft)')),
  mark(
    'lock',
    t('A locked key, with the value that waits'),
    both(
      box('var(--lock-soft)', 'var(--lock)'),
      line('M12 10h8v6h-8zM13.5 10V8a2.5 2.5 0 0 1 5 0v2', 'var(--lock-text)'),
    ),
  ),
  mark(
    'undone',
    t('A write that was just undone'),
    box('var(--fault-soft)', 'var(--fault)', '3 2.5'),
  ),
  mark('wait', t('What a client waits for'), line('M2 11H30', 'var(--lock)', 2.5, '4 4')),
];

const bar = (end: ReactNode) => (
  <>
    <rect
      x="1"
      y="4"
      width="23"
      height="14"
      rx="2"
      fill="var(--replication-soft)"
      stroke="var(--replication)"
    />
    {end}
  </>
);

const ended = (fill: string, sign: string) =>
  bar(
    <>
      <circle cx="24" cy="11" r="7" fill={fill} />
      {line(sign, 'var(--paper)', 1.5)}
    </>,
  );

const timeline = (): Mark[] => [
  mark('write-waiting', t('A write that waits'), bar(null)),
  mark('write-done', t('A write that is done'), ended('var(--commit-text)', 'M21 11l2 2.5 4-5')),
  mark('write-failed', t('A write that failed'), ended('var(--fault-text)', 'M21 8l6 6m0-6l-6 6')),
  mark(
    'write-unknown',
    t('A write whose outcome is unknown'),
    ended('var(--lock-text)', 'M22 9a2 2 0 1 1 2 2v1.5m0 1.5v1.5'),
  ),
  mark(
    'writes',
    t('Many writes that are done'),
    line('M8 20v-9m8 9V3m8 17v-13', 'var(--commit)', 6),
  ),
  mark('elected', t('A leader was elected'), line('M16 1v20', 'var(--election)', 3)),
  mark(
    'campaign',
    t('A store asked for votes'),
    line('M16 6l5 5-5 5-5-5z', 'var(--election)', 1.6),
  ),
  mark(
    'elections',
    t('Elections in all Regions'),
    line('M8 20v-9m8 9V3m8 17v-5', 'var(--election)', 6),
  ),
  mark('fault', t('A fault'), line('M16 1v20', 'var(--fault)', 2)),
  mark('mend', t('A repair'), line('M16 1v20', 'var(--ink2)', 1.5, '2 2')),
  mark('asked', t('Another command'), <path d="M11 7h10l-5 9z" fill="var(--muted)" />),
  mark('split', t('A split or a merge'), line('M16 1v20', 'var(--ink)', 1.5, '3 2.5')),
  mark(
    'squeezed',
    t('From here on, time is squeezed'),
    line('M15 1l-4 20m10-20l-4 20', 'var(--muted)', 1),
  ),
];

export const markGroups = (): MarkGroup[] => [
  { heading: t('Stores'), marks: stores() },
  { heading: t('Links and messages'), marks: messages() },
  { heading: t('Logs'), marks: logs() },
  { heading: t('Regions and transactions'), marks: regions() },
  { heading: t('The timeline'), marks: timeline() },
];
