// Tests how keys and values with control bytes appear in all text that describes a cluster.

// @ci
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listRecord, newEventList } from './explanations/events/event-list.ts';
import { foldRecord } from './fold/fold.ts';
import { shown } from './state/format.ts';
import { newWorld } from './state/world.ts';
import { lineText } from './topics/wording/line.ts';
import { labOf } from '../testing/harness/drivers/lab-of.ts';
import { printCommand } from '../lab/commands/print-command.ts';
import { readLine } from '../lab/console/console.ts';

const KEY = String.raw`'k\x00\x1b\x7f\xc2\x9b'`;
const CONTROL = /[^\P{Cc}\n]/u;

const LINES = `put K K; get K; scan a z; cas K a b; batch-get K; history K; raft log r1; figure logs; why K;
  split-at-leader r1 K; split K; region; region key K; operator add split-region r1001 --policy usekey --keys K;
  begin as t1; put K K; commit; begin pessimistic as t2; lock K; locks; mvcc K; txn t2; why K; why t2;
  figure race; figure merge; c2: read K; rollback; c2: move 1 K bob; what-if without 1; kill K; wait K; K`;

test('no output, error or event contains a control character', async () => {
  const world = newWorld();
  const list = newEventList();
  const lab = await labOf(7, {}, (records) => {
    for (const record of records) {
      listRecord(list, world, record);
      foldRecord(world, record);
    }
  });
  await lab.run('wait 4s');
  const outputs: string[] = [];
  for (const line of LINES.replaceAll('K', KEY).split(/;\s+/)) {
    const answer = await lab.run(line);
    if (!answer.ok) outputs.push(answer.reason);
    else if (answer.kind === 'text') outputs.push(answer.text);
    await lab.run('wait 1s');
  }
  outputs.push(...list.lines.map(lineText));
  expect(outputs.filter((text) => CONTROL.test(text))).toEqual([]);
  expect(outputs.join('\n')).toContain(`already begins at ${KEY.slice(1, -1)}.`);
});

test('a printed command contains no control characters and can be parsed again', async () => {
  const lab = await labOf();
  const unit = fc.constantFrom(
    '\0',
    '\n',
    '\x7f',
    '\xc2\x9b',
    '\xc3\xa9',
    '\xff',
    '\\',
    'x41',
    "'",
  );
  await fc.assert(
    fc.property(fc.string({ unit, minLength: 1 }), (key) => {
      const command = { type: 'request', client: 'c1', request: { type: 'get', key } } as const;
      const line = printCommand(command);
      expect(line).not.toMatch(/\p{Cc}/u);
      expect(readLine(line, lab.names())).toMatchObject({ action: { command } });
    }),
    { seed: 1 },
  );
});

test('a long key is never truncated inside an escape sequence', () => {
  expect(shown(`k/${'\xb0'.repeat(9)}`)).toBe(`k/${'\\xb0'.repeat(5)}…`);
});
