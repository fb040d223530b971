// Tests the structure of the Mermaid and Perfetto exports. export-check.ts runs them through those tools' own parsers.

import { beforeAll, expect, test } from 'vitest';
import type { JournalRecord } from '../../../sim/record.ts';
import { recorded } from '../../../testing/harness/drivers/lab-of.ts';
import { AWKWARD_KEYS, EXPORT_FIXTURE } from '../../../testing/fixtures/export-fixture.ts';
import { Diagram } from './diagram.ts';
import { mermaidOf } from './mermaid.ts';
import { TraceWriter } from './perfetto.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

let records: JournalRecord[];
beforeAll(async () => {
  records = await recorded(7, {}, EXPORT_FIXTURE);
});

const LINE =
  /^ {2}(?:participant \w+ as \w+|(?:Note over [\w,]+|\w+--?(?:>>|x|\))\w+): (?:[^#;:<>%$]|#\d+;)+)$/;

test('Mermaid: heartbeats are folded, losses are marked, and keys stay text', () => {
  const text = mermaidOf(new Diagram(() => true).take(records, worldOf({ records })), {
    from: 3e6,
    to: 7.54e6,
  });
  const [head, ...lines] = text.trimEnd().split('\n');
  expect([head, lines.filter((line) => !LINE.test(line))]).toEqual(['sequenceDiagram', []]);
  const read = text.replace(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)));
  for (const key of AWKWARD_KEYS)
    expect(read).toContain(`c1->>s3: put ${key.replace('\n', '\\x0a')}\n`);
  expect(text).toMatch(/later, after \d+ routine messages/);
  expect(text).toMatch(/s\d-xs3: pre-vote request, term 7 \(lost\)/);
  expect(text).toContain('Note over s3: killed');
  expect(text).not.toContain(': heartbeat');
});

test('Mermaid: a long range keeps only its end and says so, and an empty range is still a valid diagram', () => {
  const diagram = new Diagram(() => true, true).take(records, worldOf({ records }));
  const text = mermaidOf(diagram, { from: 0, to: 7.54e6 });
  expect(text).toMatch(/to 7\.540 s, without \d+ earlier/);
  expect(text.match(/^ {2}\w+-/gm)?.length).toBeLessThanOrEqual(240);
  expect(mermaidOf(new Diagram(() => true), { from: 0, to: 0 })).toBe(
    'sequenceDiagram\n  participant pd1 as PD\n  Note over pd1: 0.000 s to 0.000 s\n',
  );
});

interface TraceEvent {
  ph: string;
  name: string;
  pid: number;
  ts: number;
  id?: number;
  id2?: { local: string };
  args?: { id?: string; event?: { sent?: { node: string; n: number } } };
}

test.for([0, 400])(
  'Perfetto, from record %i: every receive has its send, and every span ends',
  (first) => {
    let text = '';
    const writer = new TraceWriter((more) => (text += more));
    writer.take(records.slice(first), worldOf({ records }));
    writer.end(8e6);
    const events = (JSON.parse(text) as { traceEvents: TraceEvent[] }).traceEvents;
    const inPhase = (phase: string) => events.filter(({ ph }) => ph === phase);
    const slices = new Map(inPhase('X').map((slice) => [`${slice.pid} ${slice.ts}`, slice]));
    expect(slices.size).toBe(inPhase('X').length);
    const last = records.at(-1)!;
    expect(inPhase('X').at(-1)).toMatchObject({ dur: 1, args: { n: last.n, at: last.at } });
    const receives = inPhase('X').filter(({ name }) => name.startsWith('receive '));
    const starts = new Map(inPhase('s').map((start) => [start.id, start]));
    expect([starts.size, inPhase('f').length]).toEqual([receives.length, receives.length]);
    for (const end of inPhase('f')) {
      const start = starts.get(end.id)!;
      const { node, n } = slices.get(`${end.pid} ${end.ts}`)!.args!.event!.sent!;
      expect(slices.get(`${start.pid} ${start.ts}`)?.args?.id).toBe(`${node}#${n}`);
      expect(start.ts).toBeLessThan(end.ts);
    }
    const spans = (phase: string) =>
      inPhase(phase)
        .map(({ id2, name }) => `${id2?.local} ${name}`)
        .toSorted();
    expect(spans('e')).toEqual(spans('b'));
    expect(spans('b').join()).toMatch(/ down/);
    if (first === 0) expect(slices.size).toBe(records.length);
    expect(receives.length).toBeGreaterThan(100);
  },
);

test('Mermaid: exactly 240 items are kept, answers are dashed, and messages in flight are open', () => {
  const diagram = new Diagram(() => true, true).take(records, worldOf({ records }));
  const text = mermaidOf(diagram, { from: 0, to: 7.54e6 });
  const items = text.split('\n').filter((line) => /: /.test(line) && !/ later| earlier/.test(line));
  expect(items).toHaveLength(240);
  expect(text).toMatch(/s\d-->>c1: /);

  const put = records.find(({ event }) => event.type === 'client/op-started')!;
  expect(mermaidOf(diagram, { from: put.at - 1, to: put.at + 1 })).toMatch(
    /c1-\)\w+: .*\(in flight\)/,
  );
});

test('Mermaid: a label is cut after 60 characters', async () => {
  const fittingKey = 'a'.repeat(56);
  const longKey = 'b'.repeat(57);
  const journal = await recorded(7, {}, [4, `put ${fittingKey} 1`, `put ${longKey} 1`, 5]);
  const text = mermaidOf(new Diagram(() => true).take(journal, worldOf({ records: journal })), {
    from: 4e6,
    to: 5e6,
  });
  expect(text).toContain(`: put ${fittingKey}\n`);
  expect(text).toContain(`: put ${longKey.slice(0, 55)}…\n`);
});
