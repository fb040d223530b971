// Tests the slides and the invitation for every revision of every teaching plan, both as shipped and after edits.

import { expect, test } from 'vitest';
import { assignmentFragment } from '../../../grading/assignment-link.ts';
import { LIBRARY } from '../../../lessons/library.ts';
import { summarizeMeeting } from '../../../lessons/plan-summary.ts';
import { meetingNamed, MEETINGS } from '../../../lessons/plans.ts';
import { assignmentOf, plannedRevisions, scheduleOf } from '../../../lessons/schedule.ts';
import type { SceneStep } from '../../../scenes/scene-format.ts';
import { print } from '../../navigation/address.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { joinLinkOf, joinPlan } from './join-link.ts';
import { firstSlideOf, indexOfSlide, numbersOf, slidesOf } from './slides.ts';

const SITE = 'http://192.168.1.20/';
const RAFT = assignmentOf(MEETINGS[0]!);

test.each(MEETINGS)('the slides of $id number the tasks that their address opens', (meeting) => {
  for (const assignment of plannedRevisions(meeting.id)) {
    const schedule = scheduleOf(meeting, assignment).filter(({ kind }) => kind !== 'review');
    const slides = slidesOf(schedule, []);
    const ids = slides.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
    expect(ids).toEqual(expect.arrayContaining(schedule.map(firstSlideOf)));
    const numbered = slides.flatMap((slide) => ('block' in slide ? slide.block.tasks : []));
    expect(numbered).toEqual(assignment.tasks.map((task, i) => ({ number: i + 1, task })));
    joinPlan(new URL(joinLinkOf(assignment, SITE).link).searchParams.get('join')!);
    expect(print(routeNow())).toBe(assignmentFragment(assignment));
  }
});

test.each(MEETINGS)('each revision of $id begins with TiKV, and ends with a summary', (meeting) => {
  for (const assignment of plannedRevisions(meeting.id)) {
    const schedule = scheduleOf(meeting, assignment);
    const slides = slidesOf(schedule, []);
    expect(slides.slice(0, 2).map(({ id }) => id)).toEqual(['welcome', 'intro']);
    expect(slides.at(-1)).toMatchObject({ id: 'end', kind: 'summary' });
    const summary = summarizeMeeting(schedule);
    expect(summary).not.toEqual([]);
    for (const { points } of summary) {
      expect(points).not.toEqual([]);
      // Slides must not contain placeholders, which have values only while a lesson is playing.
      expect(points.join()).not.toContain('{{');
    }
  }
});

test('a summary has the stops and the closings of its meeting, but gives away no homework', () => {
  const week = meetingNamed('six-weeks-6')!;
  const pointsIn = (revision: number): string[] =>
    summarizeMeeting(scheduleOf(week, plannedRevisions(week.id)[revision - 1])).flatMap(
      ({ points }) => points,
    );
  const scriptOf = (id: string): readonly SceneStep[] => LIBRARY.revisions(id).at(-1)!.script;
  // This lesson is homework in revision 2, but is presented in class in revision 3.
  const principle = scriptOf('txn-same-key').find(({ ask }) => ask !== null)?.ask?.rule;
  expect(pointsIn(2)).not.toContain(principle);
  expect(pointsIn(3)).toContain(principle);
  expect(pointsIn(3).at(-1)).toBe(scriptOf('isolation-closing').at(-1)?.title);
});

test('a slide that is gone leads to the start of the plan, or of its review', () => {
  const slides = ['welcome', 'review', 'end'].map((id) => ({ id, kind: 'end' }) as const);
  const wanted = [undefined, 'lesson-gone', 'review-gone', 'end'];
  expect(wanted.map((id) => indexOfSlide(slides, id))).toEqual([0, 0, 1, 2]);
});

test('a heading skips the numbers that belong to other blocks', () => {
  const tasks = [1, 2, 3, 5, 7, 8].map((number) => ({ number, task: RAFT.tasks[0]! }));
  expect(numbersOf({ id: 1, number: 1, tasks })).toBe('1–3, 5, 7–8');
});

test('an edited assignment has a short address only as a hosted class file', () => {
  const edited = { ...RAFT, tasks: RAFT.tasks.slice(1) };
  const fragment = assignmentFragment(edited);
  expect(joinLinkOf(edited, SITE)).toEqual({
    link: SITE + fragment,
    isTypeable: false,
    isScannable: true,
  });
  expect(joinLinkOf(edited, SITE, fragment)).toMatchObject({ link: SITE, isTypeable: true });
  const about = Array.from({ length: 300 }, (_, i) => i ** 3).join();
  expect(joinLinkOf({ ...edited, about }, SITE).isScannable).toBe(false);
});

test('a plan keeps its short address under another title, but not with a text for students', () => {
  for (const title of ['Friday', '90 分钟学 Raft'])
    expect(joinLinkOf({ ...RAFT, title }, SITE).link).toBe(`${SITE}?join=raft-90.2`);
  expect(joinLinkOf({ ...RAFT, about: 'Work in pairs.' }, SITE).isTypeable).toBe(false);
});
