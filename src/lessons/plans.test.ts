// Tests that the teaching plans' times add up, that they teach in order, and that released assignments never change.

import { expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../base/assert.ts';
import { readData } from '../scenes/file-format.ts';
import { assignmentFormat, assignmentData, type Assignment } from '../grading/assignment.ts';
import { blocksOf } from '../grading/blocks.ts';
import { mainText } from '../language/authored.ts';
import { LIBRARY } from './library.ts';
import { meetingNamed, MEETINGS, PLANS, type Meeting } from './plans.ts';
import { ROAD, type ItemPlace } from './road.ts';
import { assignmentOf, plannedRevisions, scheduleOf } from './schedule.ts';
import { placeOfTask } from './tasks.ts';

const meetingOf = (id: string) => must(meetingNamed(id), 'a meeting');

test.each(['raft-90', 'tikv-90', 'transactions-90'])('%s takes 90 minutes', (id) => {
  for (const revision of plannedRevisions(id))
    expect(scheduleOf(meetingOf(id), revision).at(-1)?.to).toBe(90);
});

test.each(MEETINGS)(
  'the assignment for $id round-trips, and its id does not shadow a scene',
  (meeting) => {
    const assignment = assignmentOf(meeting);
    expect(readData(assignmentFormat(LIBRARY), assignmentData(assignment))).toEqual({
      ok: true,
      assignment,
    });
    expect(LIBRARY.sceneIds).not.toContain(meeting.id);
  },
);

test('transactions-90 covers both transaction chapters and nothing from earlier ones', () => {
  const tasks = scheduleOf(meetingOf('transactions-90')).flatMap((slot) => slot.tasks);
  const places = tasks.map((task) => must(placeOfTask(task), task.id));
  const isAboutTransactions = ({ chapter }: ItemPlace): boolean =>
    chapter?.id === 'transactions' || chapter?.id === 'isolation';
  expect(places.filter(isAboutTransactions)).toEqual(places);
  expect(places.filter((place) => ROAD.includes(place))).toEqual(ROAD.filter(isAboutTransactions));
});

test.each(PLANS)('$id has no task before its prerequisite lesson', ({ meetings }) => {
  const tasks = meetings.flatMap((meeting) => scheduleOf(meeting)).flatMap((slot) => slot.tasks);
  const seen: unknown[] = [null];
  for (const place of tasks.map(placeOfTask)) {
    expect(seen, place?.id).toContain(place?.after);
    seen.push(place?.stop);
  }
});

test.each(MEETINGS)(
  '$id opens with a problem and ends each block with a challenge or puzzle',
  (meeting) => {
    const slots = scheduleOf(meeting);
    const assigned = slots.filter(({ block }) => block !== undefined);
    expect(assigned.map(({ block }) => block)).toEqual(blocksOf(assignmentOf(meeting)));
    for (const { kind, tasks, talk } of assigned) {
      expect(['challenge', 'puzzle']).toContain(tasks.at(-1)?.kind);
      expect(talk?.question !== undefined).toBe(kind === 'practice');
    }
    for (const { tasks } of slots.filter(({ kind }) => kind === 'present'))
      expect(tasks.map((task) => placeOfTask(task)?.kind)).toContain('opening');
    const stops = slots.flatMap(({ tasks }) =>
      tasks.flatMap((task) => placeOfTask(task)?.stop ?? []),
    );
    expect(stops).toEqual(stops.toSorted((a, b) => a - b));
  },
);

test('a block keeps its position when another is removed, and a new block goes last', () => {
  const raft = meetingOf('raft-90');
  const assignment = assignmentOf(raft);
  const added = { ...must(LIBRARY.rules[0], 'a rule'), block: 4 };
  const tasks = [...assignment.tasks.filter(({ block }) => block !== 2), added];
  const lines = scheduleOf(raft, { ...assignment, tasks }).map(({ kind, block }) =>
    block === undefined
      ? kind
      : `${block.number}:${block.tasks.map(({ number }) => number).join()}`,
  );
  expect(lines.join(' ')).toBe('welcome present 1:1,2 present break present 2:3,4 3:5 review');
});

test('an edited copy of the first revision keeps that revision’s schedule', () => {
  const raft = meetingOf('raft-90');
  const assignment = must(plannedRevisions('raft-90')[0], 'a revision');
  const tasks = [
    ...assignment.tasks.filter(({ id }) => id !== 'two-leaders'),
    ...LIBRARY.rules.filter(({ id }) => id === 'commit'),
  ];
  const slots = scheduleOf(raft, { ...assignment, tasks });
  expect(slots.map(({ to }) => to)).toEqual([5, 15, 30, 38, 43, 83, 93]);
  expect(slots.at(-2)?.tasks.at(-1)?.id).toBe('commit');
});

function lineOf(assignment: Assignment): string {
  const { id, revision = 1, predictions = 'right' } = assignment;
  const tasks = assignmentData(assignment).tasks.map((task) =>
    Object.entries(task).flat().slice(1).join(' '),
  );
  return `${id} ${revision} ${predictions}: ${tasks.join(', ')}`;
}

// Changing any of these lines would change old grades. To revise a meeting, move its blocks to `retired`, which adds a
// line.
test('each revision keeps its tasks, seeds and points', () => {
  expect(MEETINGS.flatMap(({ id }) => plannedRevisions(id)).map(lineOf)).toMatchInlineSnapshot(`
    [
      "raft-90 1 right: write-done, power-cut, who-can-win, two-leaders, case-lost-write, lose-a-write seed fixed, vote",
      "raft-90 2 made: split-vote block 1, no-winner points 3 block 1, power-cut block 2, who-can-win block 2, lose-a-write seed fixed points 3 block 2, stop-writes points 3 block 3, two-leaders points 3 block 3",
      "tikv-90 1 right: one-map, first-split, client-map, txn-two-keys, versions-seek, txn-same-key, txn-client-dies, replace-store",
      "tikv-90 2 made: write-done block 1, stop-writes points 3 block 1, store-joins block 2, hot-region block 2, keep-up points 3 block 2, keep-up-2 points 3 block 2, txn-client-dies block 3, leave-a-lock points 3 block 3",
      "transactions-90 1 made: txn-client-dies block 1, leave-a-lock points 3 block 1, lost-deposit points 3 block 2, last-seat points 3 block 2, quiet-audit points 3 block 3, on-call points 3 block 3",
      "six-weeks-1 1 right: split-vote, election-range, no-winner, two-leaders, vote-again",
      "six-weeks-1 2 made: split-vote block 1, election-range block 1, vote-again points 3 block 1, no-winner points 3 block 1",
      "six-weeks-2 1 right: who-can-win, figure-8, lose-a-write seed fixed, vote, commit",
      "six-weeks-2 2 made: who-can-win block 1, vote points 3 block 1, figure-8 block 1, commit points 3 block 1, lose-a-write seed fixed points 3 block 1",
      "six-weeks-3 1 right: lease, new-leader-read, stop-writes, read-old seed fixed, read",
      "six-weeks-3 2 made: stop-writes points 3 block 1, two-leaders points 3 block 1, lease block 1, new-leader-read block 1, read points 3 block 1, read-old seed fixed points 3 block 1",
      "six-weeks-4 1 right: range-or-hash, hot-keys, two-of-three-lost, force-snapshot, story-witness",
      "six-weeks-4 2 made: two-of-three-lost block 1, force-snapshot points 3 block 1, range-or-hash block 1, hot-keys block 1, keep-up points 3 block 1",
      "six-weeks-5 1 right: split-under-a-write, merge, away-for-long, store-dies, removed, story-voter",
      "six-weeks-5 2 made: split-under-a-write block 1, store-dies block 1, removed block 1, story-voter block 1, replace-store points 3 block 1, hot-region block 1, keep-up-2 points 3 block 1, keep-up-3 points 3 block 1",
      "six-weeks-6 1 right: txn-same-key, txn-client-dies, leave-a-lock, wrong-total, lock",
      "six-weeks-6 2 made: txn-same-key block 1, txn-client-dies block 1, leave-a-lock points 3 block 1, lock points 3 block 1, wrong-total points 3 block 1",
      "six-weeks-6 3 made: leave-a-lock points 3 block 1, lock points 3 block 1, txn-lock-first block 1, lost-deposit points 3 block 1, quiet-audit points 3 block 1, crossed-transfers points 3 block 1, on-call points 3 block 1",
    ]
  `);
});

function scheduleLine(meeting: Meeting, assignment: Assignment): string {
  const slots = scheduleOf(meeting, assignment).map(({ kind, to, tasks }) =>
    kind === 'present' ? `${kind} ${to} (${tasks.map(({ id }) => id).join(' ')})` : `${kind} ${to}`,
  );
  return `${meeting.id} ${assignment.revision ?? 1} ${mainText(assignment.title)}: ${slots.join(', ')}`;
}

const scheduleLines = (): string[] =>
  MEETINGS.flatMap((meeting) =>
    plannedRevisions(meeting.id).map((revision) => scheduleLine(meeting, revision)),
  );

test('each revision keeps its title, its presented lessons and its minutes', () => {
  expect(scheduleLines()).toMatchInlineSnapshot(`
    [
      "raft-90 1 Raft in 90 minutes: welcome 5, present 15 (elect lose-the-leader), practice 30, present 38 (partition), practice 45, break 50, practice 80, review 90",
      "raft-90 2 Raft in 90 minutes: welcome 5, present 14 (leaders-opening elect lose-the-leader), practice 25, present 33 (log-opening write-done log-closing), practice 53, break 58, present 69 (majorities-opening two-stores partition majorities-closing), practice 80, review 90",
      "tikv-90 1 TiKV in 90 minutes: welcome 5, present 17 (lose-the-leader write-done), practice 31, present 43 (store-joins hot-region), break 48, practice 71, practice 80, review 90",
      "tikv-90 2 TiKV in 90 minutes: welcome 5, present 10 (lose-the-leader log-opening), practice 20, present 34 (regions-opening one-map first-split growth-opening client-map), practice 52, break 57, present 64 (transactions-opening txn-two-keys), practice 80, review 90",
      "transactions-90 1 Transactions in 90 minutes: welcome 7, present 14 (transactions-opening txn-two-keys), practice 29, present 48 (transactions-closing isolation-opening versions-seek txn-same-key isolation-closing), break 53, practice 66, practice 80, review 90",
      "six-weeks-1 1 Week 1: Leaders: present 17 (elect lose-the-leader), homework 17",
      "six-weeks-1 2 Week 1: Leaders: present 21 (leaders-opening elect lose-the-leader leaders-closing), homework 21",
      "six-weeks-2 1 Week 2: The log: present 17 (write-done power-cut), homework 17",
      "six-weeks-2 2 Week 2: The log: present 21 (log-opening write-done power-cut log-closing), homework 21",
      "six-weeks-3 1 Week 3: Majorities: present 17 (two-stores partition), homework 17",
      "six-weeks-3 2 Week 3: Majorities: present 21 (majorities-opening two-stores partition majorities-closing), homework 21",
      "six-weeks-4 1 Week 4: Keys and Regions: present 16 (one-map first-split), homework 16",
      "six-weeks-4 2 Week 4: Keys and Regions: present 20 (regions-opening one-map first-split regions-closing), homework 20",
      "six-weeks-5 1 Week 5: A growing cluster: present 18 (client-map store-joins), homework 18",
      "six-weeks-5 2 Week 5: A growing cluster: present 22 (growth-opening client-map store-joins growth-closing), homework 22",
      "six-weeks-6 1 Week 6: Transactions: present 19 (txn-two-keys versions-seek), homework 19",
      "six-weeks-6 2 Week 6: Transactions: present 23 (transactions-opening txn-two-keys versions-seek transactions-closing), homework 23",
      "six-weeks-6 3 Week 6: Transactions: present 40 (transactions-opening txn-two-keys txn-client-dies transactions-closing isolation-opening versions-seek txn-same-key isolation-closing), homework 40",
    ]
  `);
});

test('a schedule does not change when its lessons’ time estimates do', () => {
  const before = scheduleLines();
  const revisions = LIBRARY.revisions.bind(LIBRARY);
  const longer = vi
    .spyOn(LIBRARY, 'revisions')
    .mockImplementation((id) => revisions(id).map((scene) => ({ ...scene, minutes: 30 })));
  onTestFinished(() => longer.mockRestore());
  expect(scheduleLines()).toEqual(before);
});
