// Tests the cause-and-effect links between lines in the event list.
import { describe, expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { Conductor } from '../../../sim/conductor.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { triggerOf, triggeredBy, lineOfRecord, type EventIndex } from './triggers.ts';
import { foldRecord } from '../../fold/fold.ts';
import { listRecord, newEventList } from '../events/event-list.ts';
import { lineText, type Glyph, type ListLine } from '../../topics/wording/line.ts';
import { newWorld } from '../../state/world.ts';
import { RecordNumbers } from './record-numbers.ts';

async function indexEvents(): Promise<EventIndex> {
  const kept: JournalRecord[] = [];
  const numbers = new RecordNumbers();
  const world = newWorld();
  const list = newEventList();
  const conductor = await Conductor.start({
    seed: 7,
    cluster: { stores: 3, clients: 1, settings: {} },
    hosts: memoryHosts(),
    onRecords: (records) => {
      for (const record of records) {
        kept.push(record);
        numbers.take(record);
        listRecord(list, world, record);
        foldRecord(world, record);
      }
    },
  });
  await conductor.advance(3_000_000);
  const request = { type: 'put', key: 'a', value: '1' } as const;
  await conductor.give({ type: 'request', client: 'c1', request });
  await conductor.advance(4_000_000);
  return { lines: list.lines, kept, numbers };
}

describe('cause and effect between lines', async () => {
  const eventIndex = await indexEvents();
  const line = (glyph: Glyph) =>
    must(
      eventIndex.lines.find((each) => each.glyph === glyph),
      glyph,
    );
  const glyphs = (lines: readonly ListLine[]) => lines.map(({ glyph }) => glyph);

  test('a candidacy leads to votes, the votes to a leader, and the leader to its first entry', () => {
    const effects = glyphs(triggeredBy(eventIndex, line('vote-asked')));
    expect(effects.filter((glyph) => glyph === 'vote-yes')).toHaveLength(2);
    const leads = line('leader');
    const won = must(triggerOf(eventIndex, leads), 'a cause');
    expect(won.glyph).toBe('vote-yes');
    expect(triggeredBy(eventIndex, won)).toContain(leads);
    expect(triggeredBy(eventIndex, leads)).toContainEqual(expect.objectContaining({ index: 6 }));
  });

  test('a response traces back to its request', () => {
    let at = line('answer');
    const way = [lineText(at)];
    for (let cause = triggerOf(eventIndex, at); cause !== null; cause = triggerOf(eventIndex, at)) {
      expect(cause.n).toBeLessThan(at.n);
      way.push(lineText(cause));
      at = cause;
    }
    expect(way.length, way.join('\n')).toBeGreaterThan(3);
    expect(at).toMatchObject({ glyph: 'client', nodes: ['c1'] });
  });

  test('an effect with a single cause links back to that cause’s line', () => {
    for (const each of eventIndex.lines)
      for (const effect of triggeredBy(eventIndex, each))
        expect(triggerOf(eventIndex, effect)).not.toBeNull();
  });

  test('a record maps to exactly the line that describes it', () => {
    for (const each of eventIndex.lines.filter(({ glyph }) => glyph !== 'overdue'))
      expect(lineOfRecord(eventIndex.lines, each.n)?.n).toBe(each.n);
    expect(lineOfRecord(eventIndex.lines, -1)).toBeNull();
  });
});
