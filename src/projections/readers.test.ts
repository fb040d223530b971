// Tests the text derived from handwritten journals: the event list, status, narration and number formats.

import { describe, expect, test } from 'vitest';
import { HandJournal } from '../testing/fixtures/hand-journal.ts';
import { ringFixture } from '../testing/fixtures/ring-fixture.ts';
import type { Command } from '../sim/command.ts';
import { WORLD } from '../sim/record.ts';
import { foldRecord } from './fold/fold.ts';
import { keepWorld } from './state/copy-on-write.ts';
import { newWorld, type World } from './state/world.ts';
import { listRecord, newEventList, type EventList } from './explanations/events/event-list.ts';
import { pendingLossWords } from './topics/network/loss-words.ts';
import { clock, commas, duration, listed, percent, shown } from './state/format.ts';
import { lineKey, lineText } from './topics/wording/line.ts';
import { storyOf } from './explanations/story/story.ts';
import { statusPhrase } from './topics/status/status-words.ts';
import { narrate } from './explanations/narrator/narrate.ts';
import { ruleWords } from './topics/rules/rule-words.ts';
import { ALL_RULES } from '../tikv/node/all-rules.ts';

function foldAndList(fixture: HandJournal): { world: World; list: EventList } {
  const world = newWorld();
  const list = newEventList();
  for (const record of fixture.records) {
    listRecord(list, world, record);
    foldRecord(world, record);
  }
  return { world, list };
}

/** Lists each line's time, glyph and nodes. The wording is tested in projections/testdata. */
const linesOf = (list: EventList) =>
  list.lines.map(({ at, glyph, nodes }) => [clock(at), glyph, ...nodes].join(' '));

/** Replaces the non-breaking spaces that join numbers to their units. */
const plain = (text: string) => text.replaceAll('\u00a0', ' ');

describe('the text for the ring fixture', () => {
  const { world, list } = foldAndList(ringFixture());

  test('every line has a unique key', () => {
    expect(new Set(list.lines.map(lineKey)).size).toBe(list.lines.length);
    const [line] = list.lines;
    if (line === undefined) throw new Error('the fixture has lines');
    expect(lineKey({ ...line, glyph: 'overdue' })).not.toBe(lineKey(line));
  });

  test('the list of events', () => {
    expect(linesOf(list).slice(-12)).toEqual([
      '12.564 append-answer s3 s1',
      '12.588 append s2',
      '12.597 append-answer s2 s1',
      '12.597 lost s3 s1',
      '12.657 lost s2 s1',
      '12.776 overdue s2 s3',
      '13.605 timer s2',
      '13.625 vote-yes s3',
      '13.650 candidate s2',
      '13.659 vote-asked s2 s1 s3',
      '13.665 lost s2 s1',
      '13.689 vote-yes s3',
    ]);
  });

  test('a line names the nodes and the Region that it is about', () => {
    const line = list.lines.findLast(({ glyph }) => glyph === 'vote-asked');
    expect(line).toMatchObject({ family: 'elections', region: 1, nodes: ['s2', 's1', 's3'] });
    expect(list.lines.findLast(({ glyph }) => glyph === 'fault')?.parts).toEqual([
      { text: 'You killed S1', tone: 'strong' },
      { text: ', the leader of term 6', tone: 'plain' },
    ]);
  });

  test('the status', () => {
    expect(plain(statusPhrase(world, 1, 13_705_000))).toBe('no leader for 1.2 s, electing');
  });

  test('the narrator gives a headline and a second line', () => {
    const { what, then } = narrate(world, 13_705_000);
    expect(what).toBe('The write waits for a leader.');
    expect(then).toMatch(/^S1 is down\. Every request needs a leader/);
  });

  test('the story describes commands to PD, to a client and on a message', () => {
    const storyLineOf = (command: Command) => {
      const after = keepWorld(world);
      const event = { type: 'command/given', command, op: null } as const;
      const id = { node: WORLD, n: 0 };
      foldRecord(after, { n: after.records, at: after.at, id, cause: null, event });
      return storyOf(after)[0]?.text;
    };
    const split = { type: 'split-region', policy: 'approximate', keys: [], space: 'raw' } as const;
    expect(storyLineOf({ type: 'pd', request: { ...split, region: 1 } })).toMatch(
      /^You asked PD to split Region 1/,
    );
    expect(storyLineOf({ type: 'load-stop', client: 'c1' })).toMatch(/c1\.$/);
    expect(storyLineOf({ type: 'drop', message: { node: 's1', n: 9999 } })).toMatch(
      /^You dropped .*S1\.$/,
    );
  });

  test('explains why a message will be lost', () => {
    const doomed = world.flights.find(({ kind, to }) => kind === 'vote' && to === 's1');
    expect(doomed && pendingLossWords(doomed)).toContain('S1 is down');
  });
});

describe('the event list', () => {
  test('consecutive heartbeats share one line that counts them and their losses', () => {
    const fixture = new HandJournal();
    for (let i = 0; i < 116; i++)
      fixture.go(1 + i / 10).send('s1', 's2', { term: 6 }, i === 50 ? null : 30);
    const { lines } = foldAndList(fixture).list;
    expect(lines.map(lineText)).toEqual(['116 heartbeats, 1 lost']);
  });

  test('a refused vote says why', () => {
    const fixture = new HandJournal();
    const verdicts = [
      { rule: 'raft/vote-once', holds: true, facts: {} },
      { rule: 'raft/vote-log', holds: false, facts: { term: 6, index: 9, myTerm: 6, myIndex: 12 } },
    ];
    fixture.go(2).raft('s3', {
      type: 'raft/voted',
      candidate: 102,
      term: 7,
      pre: false,
      granted: false,
      verdicts,
    });
    const [line] = foldAndList(fixture).list.lines.map(lineText);
    expect(line).toMatch(/^S3 refused .*S2 .*term 7: .*entry 9 of term 6.*entry 12 of term 6/);
  });

  test('hibernation and each reason for waking get distinct lines', () => {
    const fixture = new HandJournal();
    fixture.go(3).tell('s2', { type: 'raftstore/hibernated', region: 1 });
    for (const why of ['message', 'request', 'doubt'] as const)
      fixture.go(4).tell('s2', { type: 'raftstore/woken', region: 1, why });
    const lines = foldAndList(fixture).list.lines.map(lineText);
    expect(new Set(lines).size).toBe(4);
    for (const line of lines) expect(line).toMatch(/^S2 .*Region 1: ./);
  });

  test('keys that look like markup are shown literally', () => {
    const fixture = new HandJournal();
    const request = { type: 'put', key: '*a*', value: '(b)' } as const;
    fixture.go(1).tell('c1', { type: 'client/op-started', op: 1, request });
    expect(foldAndList(fixture).list.lines.map(lineText)).toEqual([
      expect.stringContaining('*a* = (b)'),
    ]);
  });

  test('it keeps the newest lines', () => {
    const fixture = new HandJournal();
    for (let op = 1; op <= 26_000; op++)
      fixture.tell('c1', { type: 'client/op-started', op, request: { type: 'get', key: `${op}` } });
    const { list } = foldAndList(fixture);
    expect(list.lines).toHaveLength(20_999);
    expect(list.dropped).toBe(5001);
    expect(lineText(list.lines.at(-1) as (typeof list.lines)[0])).toContain('26000');
  });
});

test('every rule has a description', () => {
  const ids = ALL_RULES.map(({ id }) => id).filter((id) => !id.startsWith('mut:'));
  expect(ids.filter((id) => ruleWords(id) === id)).toEqual([]);
});

test('numbers, times and lists', () => {
  expect(clock(13_705_999)).toBe('13.705');
  expect(clock(1_234_005_000)).toBe('1,234.005');
  expect(
    [120, 430_000, 999_499, 1_230_000, 6_400_000, 125_000_000].map(duration).map(plain),
  ).toEqual(['120 µs', '430 ms', '999 ms', '1.2 s', '6.4 s', '2 min 5 s']);
  expect(commas(1234567)).toBe('1,234,567');
  expect(listed(['S1', 'S2', 'S3'])).toBe('S1, S2 and S3');
  expect([1_000_000, 100_000, 125, 0].map(percent)).toEqual(['100%', '10%', '0.0125%', '0%']);
  expect(shown('x'.repeat(40))).toHaveLength(24);
});
