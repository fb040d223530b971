// The plans add up, teach in order, and keep the assignments that hand-ins name.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { assignmentData, readAssignment } from '../grading/assignment.ts';
import { LIBRARY } from './library.ts';
import { meetingNamed, MEETINGS, PLANS } from './plans.ts';
import { assignmentOf, scheduleOf } from './schedule.ts';
import { placeOfTask } from './tasks.ts';

const named = (id: string) => must(meetingNamed(id), 'a meeting');

test.each(['raft-90', 'tikv-90'])('%s takes 90 minutes', (id) => {
  expect(scheduleOf(named(id)).at(-1)?.to).toBe(90);
});

test.each(MEETINGS)('the assignment of $id can be stored, and hides no scene’s name', (meeting) => {
  const assignment = assignmentOf(meeting);
  expect(readAssignment(assignmentData(assignment), LIBRARY)).toEqual({ ok: true, assignment });
  expect(LIBRARY.sceneIds).not.toContain(meeting.id);
});

test.each(PLANS)('$id has no task before the stop that it needs', ({ meetings }) => {
  const tasks = meetings.flatMap((meeting) => scheduleOf(meeting)).flatMap((slot) => slot.tasks);
  const seen: unknown[] = [null];
  for (const place of tasks.map(placeOfTask)) {
    expect(seen, place?.id).toContain(place?.after);
    seen.push(place?.stop);
  }
});

test('the schedule follows an edited assignment', () => {
  const raft = named('raft-90');
  const assignment = assignmentOf(raft);
  const tasks = [
    ...assignment.tasks.filter(({ id }) => id !== 'two-leaders'),
    ...LIBRARY.rules.filter(({ id }) => id === 'commit'),
  ];
  const slots = scheduleOf(raft, { ...assignment, tasks });
  expect(slots.map(({ to }) => to)).toEqual([5, 15, 30, 38, 43, 83, 93]);
  expect(slots.at(-2)?.tasks.at(-1)?.id).toBe('commit');
});

// `loom grade` finds these by their ids, so other tasks would change old grades. Give a changed meeting a new id.
test('each assignment keeps its tasks', () => {
  const lines = MEETINGS.map(assignmentOf).map(
    ({ id, tasks }) => `${id}: ${tasks.map((task) => task.id).join(' ')}`,
  );
  expect(lines).toMatchInlineSnapshot(`
    [
      "raft-90: write-done power-cut who-can-win two-leaders case-lost-write lose-a-write vote",
      "tikv-90: one-map first-split client-map txn-two-keys versions-seek txn-same-key txn-client-dies replace-store",
      "six-weeks-1: split-vote election-range no-winner two-leaders vote-again",
      "six-weeks-2: who-can-win figure-8 lose-a-write vote commit",
      "six-weeks-3: lease new-leader-read stop-writes read-old read",
      "six-weeks-4: range-or-hash hot-keys two-of-three-lost force-snapshot story-witness",
      "six-weeks-5: split-under-a-write merge away-for-long store-dies removed story-voter",
      "six-weeks-6: txn-same-key txn-client-dies leave-a-lock wrong-total lock",
    ]
  `);
});
