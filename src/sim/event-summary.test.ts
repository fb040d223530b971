import { onceForEntry } from '../tikv/raft/entry.ts';
import { expect, test } from 'vitest';
import { ofName, ofPlain, ofText } from '../base/summary.ts';
import { recorded } from '../testing/lab-of.ts';
import { ofEvent, ofId } from './event-summary.ts';

test('fields added up by name give what a walk over all fields gives', async () => {
  const cluster = { stores: 5, settings: { 'raftstore.hibernate-regions': true } };
  const records = await recorded(7, cluster, [
    ...[
      4,
      'load hot 20/s',
      'kill s2',
      'cut s3 s4',
      12,
      'restart s2',
      'heal',
      'disk s5 almost-full',
    ],
    ...[16, 'isolate s1', 20, 'heal', 'config set max-replicas 3', 28, 'load stop', 36],
  ]);
  const all = JSON.stringify(records);
  for (const rare of [
    'reject',
    'commitTerm',
    'context',
    'diskUsage',
    'extra',
    'snapshot',
    'Learner',
  ])
    expect(all.includes(`"${rare}"`), rare).toBe(true);
  const differs = records.find(
    ({ id, event }) => ofEvent(event) !== ofPlain(event, 'event') || ofId(id) !== ofPlain(id, 'id'),
  );
  expect(differs).toBeUndefined();
});

test('a remembered summary is never that of another name or entry', () => {
  for (const name of ['term', 'form', '', 'term', 'form']) expect(ofName(name)).toBe(ofText(name));
  const entry = { entryType: 'EntryNormal', term: 6, index: 9, data: 'a' } as const;
  const dataOf = onceForEntry(({ data }) => data);
  expect([entry, { ...entry, data: 'b' }, entry].map(dataOf)).toEqual(['a', 'b', 'a']);
});
