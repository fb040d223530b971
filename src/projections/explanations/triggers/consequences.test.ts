// Tests which lines in the event list are attributed to a command as its immediate effects.
import { describe, expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { Consequences } from './consequences.ts';
import { foldRecord } from '../../fold/fold.ts';
import { listRecord, newEventList } from '../events/event-list.ts';
import type { ListLine } from '../../topics/wording/line.ts';
import { newWorld } from '../../state/world.ts';
import { lineOfRecord, triggeredBy, triggerOf } from './triggers.ts';
import { RecordNumbers } from './record-numbers.ts';

/** Starts a cluster that S3 leads, and collects the lines of its event list. */
async function startCluster() {
  const kept: JournalRecord[] = [];
  const numbers = new RecordNumbers();
  const world = newWorld();
  const list = newEventList();
  const lab = await labOf(7, {}, (records) => {
    for (const record of records) {
      kept.push(record);
      numbers.take(record);
      listRecord(list, world, record);
      foldRecord(world, record);
    }
  });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 3s']);
  return { lab, eventIndex: () => ({ kept, numbers, lines: list.lines }) };
}

/** Summarizes a line as its glyph and its nodes, as in `vote-yes s1`. */
const summaryOf = ({ glyph, nodes }: ListLine) => [glyph, ...nodes].join(' ');

/** Runs a command, and returns its own line in the event list and the lines attributed to it shortly afterward. */
async function effectsOf(line: string): Promise<{ own: string | null; then: string[] }> {
  const { lab, eventIndex } = await startCluster();
  const answer = await lab.run(line);
  if (!answer.ok || answer.kind !== 'command') throw new Error(JSON.stringify(answer));
  const what = new Consequences(answer.record);
  for (let i = 0; i < 40 && !what.done; i++) {
    what.scan(eventIndex());
    await runAll(lab, ['wait 50ms']);
  }
  const { commandLine, lines } = what;
  return { own: commandLine === null ? null : summaryOf(commandLine), then: lines.map(summaryOf) };
}

describe('a command’s immediate effects', () => {
  test.each([
    ['kill s3', 'fault s3', []],
    ['campaign s2', 'start s2', ['timer s2', 'vote-no s1', 'vote-no s3']],
    ['put ann 43', 'client c1', ['append s3', 'append s3 s1 s2', 'append s1']],
    ['transfer-leader r1 s2', 'start s3', ['candidate s2', 'vote-asked s2 s1 s3', 'vote-yes s1']],
    ['add-learner r1 s3', 'start s3', ['refused s3']],
  ])('%s', async (line, own, then) => {
    expect(await effectsOf(line)).toEqual({ own, then });
  });

  test('exclude other commands’ effects and late events, and no record is scanned twice', async () => {
    const { lab, eventIndex } = await startCluster();
    const first = await lab.run('kill s1');
    const second = await lab.run('put ann 43');
    if (!first.ok || first.kind !== 'command' || !second.ok || second.kind !== 'command')
      throw new Error('commands');
    const kill = new Consequences(first.record);
    const put = new Consequences(second.record);
    await runAll(lab, ['wait 11s']);
    expect([kill.scan(eventIndex()), put.scan(eventIndex())]).toEqual([true, true]);
    expect([kill.lines, kill.done]).toEqual([[], true]);
    expect(summaryOf(must(put.commandLine, 'its own line'))).toBe('client c1');
    expect(put.lines).toHaveLength(3);
    expect([kill.scan(eventIndex()), put.scan(eventIndex())]).toEqual([false, false]);
  });

  test('are not reported once the journal has dropped those records', async () => {
    const { lab, eventIndex } = await startCluster();
    const answer = await lab.run('campaign s2');
    if (!answer.ok || answer.kind !== 'command') throw new Error('a command');
    await runAll(lab, ['wait 1s']);
    const { kept, ...rest } = eventIndex();
    const what = new Consequences(answer.record);
    expect(what.scan({ ...rest, kept: kept.slice(answer.record + 10) })).toBe(false);
    expect(what.done).toBe(true);
  });
});

test('a queued request and its own log entry link to each other', async () => {
  const { lab, eventIndex } = await startCluster();
  await runAll(lab, ['config set cpu.request-time 200', 'c1: put ann 1', 'wait 100ms']);
  const what = new Consequences(lab.world.records);
  await runAll(lab, ['c2: put bob 2', 'wait 1s']);
  const { kept, lines } = eventIndex();
  const proposed = kept.findLast(({ event }) => event.type === 'raftstore/proposed')!;
  const entry = lineOfRecord(lines, proposed.n)!;
  what.scan(eventIndex());
  expect(what.lines.some(({ at }) => at === proposed.at)).toBe(true);
  let trigger = entry;
  while (trigger.at === entry.at) trigger = triggerOf(eventIndex(), trigger)!;
  expect(trigger.nodes).toContain('c2');
  expect(triggeredBy(eventIndex(), trigger).map(({ at }) => at)).toContain(entry.at);
});
