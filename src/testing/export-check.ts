// Checks that Mermaid's parser and the Chrome DevTools trace engine accept the exports of `loom run`. Both are large, so
// they are installed in a temporary folder rather than with Loom. `.ci/run` runs this script.

import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../scripts/project.mjs';
import { check, reportChecks } from './checks.ts';
import { AWKWARD_KEYS, EXPORT_FIXTURE } from './fixtures/export-fixture.ts';

/** Both versions of Mermaid must accept a diagram. Only the older one also exposes the messages that it parsed. */
const PARSERS =
  'mermaid@11.12.0 mermaid-13@npm:mermaid@13.0.0 jsdom@29.1.1 @paulirish/trace_engine@0.0.71';

/** This script runs in the temporary folder, where the parsers are installed. Mermaid needs a DOM even just to parse. */
const READERS = `
import { JSDOM } from 'jsdom';
import { analyzeTrace } from '@paulirish/trace_engine/analyze-trace.mjs';
globalThis.window = new JSDOM('').window;
globalThis.document = window.document;
const { default: mermaid } = await import('mermaid');
const { default: mermaid13 } = await import('mermaid-13');
export async function readMermaid(text) {
  await mermaid13.parse(text);
  await mermaid.parse(text);
  return (await mermaid.mermaidAPI.getDiagramFromText(text)).db.getMessages();
}
export const readTrace = async (file) => (await analyzeTrace(file)).parsedTrace.data;
`;

interface Slice {
  readonly name: string;
  readonly ts: number;
  readonly args: { id: string; n: number; event: { sent?: { node: string; n: number } } };
}

interface Readers {
  readMermaid(this: void, text: string): Promise<{ message: string }[]>;
  readTrace(
    this: void,
    file: string,
  ): Promise<{
    Flows: { flows: Slice[][] };
    Meta: { processNames: Map<number, { args: { name: string } }> };
  }>;
}

const FIXTURES: Readonly<Record<string, readonly string[]>> = {
  'faults and awkward keys': EXPORT_FIXTURE,
  'a busy cluster': ['stores 5', 'wait 3s', 'split k3', 'wait 1s', 'load uniform 100/s', 'wait 3s'],
  'a cluster that has just started': ['wait 100ms'],
};

const folder = mkdtempSync(join(tmpdir(), 'loom-exports-'));
const [script, mermaid, trace, journal] = ['run.loom', 'run.mmd', 'run.json', 'run.jsonl'].map(
  (name) => join(folder, name),
) as [string, string, string, string];

/** Decodes the placeholders that Mermaid substitutes for character entities while parsing. */
const decoded = (text: string): string =>
  text.replace(/ﬂ°°(\d+)¶ß/g, (_, code) => String.fromCodePoint(Number(code)));

try {
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'readers.mjs'), READERS);
  execSync(`npm install --no-audit --no-fund --ignore-scripts ${PARSERS}`, { cwd: folder });
  const { readMermaid, readTrace }: Readers = await import(
    pathToFileURL(join(folder, 'readers.mjs')).href
  );
  await check('Mermaid rejects an unescaped key', () =>
    assert.rejects(readMermaid(`sequenceDiagram\n  c1->>s1: put ${AWKWARD_KEYS[0]}\n`)),
  );
  for (const [name, lines] of Object.entries(FIXTURES)) {
    writeFileSync(script, `seed 7\n${lines.join('\n')}\n`);
    const files = `--mermaid "${mermaid}" --perfetto "${trace}" --trace "${journal}"`;
    // The lines must not wait, because the first run ends with a write under way.
    execSync(`npm run --silent lab -- run "${script}" --quiet --manual-time ${files}`, {
      cwd: root,
    });

    await check(`${name}: Mermaid reads each line as one message or note`, async () => {
      const text = readFileSync(mermaid, 'utf8');
      const written = text
        .match(/: .*/g)!
        .map((line) =>
          line.slice(2).replace(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))),
        );
      const read = (await readMermaid(text)).map(({ message }) => decoded(message));
      assert.deepEqual(read, written);
      for (const key of lines === EXPORT_FIXTURE ? AWKWARD_KEYS : [])
        assert(read.includes(`put ${key.replace('\n', '\\x0a')}`), key);
    });

    await check(`${name}: DevTools finds the send of every receive`, async () => {
      const { Flows, Meta } = await readTrace(trace);
      const arrivals = readFileSync(journal, 'utf8')
        .split('\n')
        .filter((line) => line.includes('"network/delivered"'))
        .map((line) => JSON.parse(line) as Slice['args'])
        .map(({ n, event: { sent } }) => `${sent?.node}#${sent?.n} arrives as ${n}`);
      const found = Flows.flows.map((flow) => {
        const [send, receive] = flow.toSorted((a, b) => a.ts - b.ts);
        return `${send?.args.id} arrives as ${receive?.args.n}`;
      });
      assert(arrivals.length > 0);
      assert.deepEqual(found.toSorted(), arrivals.toSorted());
      const tracks = Array.from(Meta.processNames.values(), ({ args }) => args.name);
      for (const node of ['PD', 'S1', 'S2', 'S3']) assert(tracks.includes(node), node);
      console.log(`      ${found.length} flows on ${tracks.length} tracks`);
    });
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
reportChecks();
