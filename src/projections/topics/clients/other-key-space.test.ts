// Tests that the user is warned when a raw read asks for a key that transactions wrote, or vice versa.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { operation } from '../cluster/selectors.ts';
import { endedWords } from './outcome-words.ts';
import { mvccText } from './versions-text.ts';

async function labWithBothKeySpaces() {
  const lab = await labOf(3);
  await runAll(lab, ["wait until {leader('r1')}", 'begin', 'put ann 100', "put 'my key' 7"]);
  await runAll(lab, ['commit', 'wait 1s', 'put zoe 5', 'wait 1s']);
  const outcomeOf = async (line: string): Promise<string> => {
    const answer = await lab.run(line);
    if (!answer.ok || answer.kind !== 'command') throw new Error(`${line} gave no operation`);
    await lab.pass(1_000_000);
    const found = operation(lab.world, answer.op ?? 0);
    const outcome = found?.outcome ?? null;
    if (found === null || outcome === null) throw new Error(`${line} has not ended`);
    return endedWords('c1', { ...found, outcome });
  };
  return { lab, outcomeOf };
}

test('a read that finds nothing names the key’s key space, and suggests a command that reads it', async () => {
  const { lab, outcomeOf } = await labWithBothKeySpaces();
  expect(await outcomeOf('get ann')).toBe(
    'c1 read ann: not found. Transactions wrote ann = 100; raw reads do not see it. To see it, type: read ann',
  );
  expect(await outcomeOf('read ann')).toBe('c1 read ann = 100');
  expect(await outcomeOf("get 'my key'")).toMatch(/To see it, type: read 'my key'$/);
  expect(await outcomeOf("read 'my key'")).toBe('c1 read my key = 7');
  expect(await outcomeOf('scan a n')).toBe(
    "c1 scanned: no keys. Transactions wrote ann = 100, my key = 7; raw reads do not see them. To see them, type: read ann 'my key'",
  );
  expect(await outcomeOf('get bob')).toBe('c1 read bob: not found');

  expect(await outcomeOf('read zoe')).toBe(
    'c1 read zoe: not found. There is also a raw key, zoe = 5; transactions do not see it. To see it: get zoe',
  );
  await runAll(lab, ['begin', 'wait 500ms']);
  expect(await outcomeOf('get zoe')).toBe(
    'c1 read zoe: not found. There is also a raw key, zoe = 5; transactions do not see it. To see it, commit first, then: get zoe',
  );
  expect(await outcomeOf('scan a')).toContain('a raw key, zoe = 5');
  await runAll(lab, ['commit', 'wait 500ms']);
  expect(await outcomeOf('move 10 zoe ann')).toContain('There is also a raw key, zoe = 5');

  expect(mvccText(lab.world, 'zoe')).toBe(
    'zoe = 5 is a raw key, so it has no versions: transactions do not see it. To read it: get zoe',
  );
  await runAll(lab, ['put ann 1', 'wait 1s']);
  expect(mvccText(lab.world, 'ann')).toContain('There is also a raw key, ann = 1');
  expect(await outcomeOf('get ann')).toContain('c1 read ann = 1. Transactions wrote ann = 100');
});
