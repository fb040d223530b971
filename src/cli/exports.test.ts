// Tests the CLI's Mermaid and Perfetto exports.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { JournalRecord } from '../sim/record.ts';
import { labOf, runAll } from '../testing/harness/drivers/lab-of.ts';
import { Exports } from './exports.ts';

test.each(['mermaid', 'perfetto'])(
  'the %s file distinguishes a link’s repair from its fault',
  async (format) => {
    const folder = mkdtempSync(join(tmpdir(), 'loom-exports-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const records: JournalRecord[] = [];
    const lab = await labOf(7, {}, (more) => void records.push(...more));
    await runAll(lab, ['latency s1 s2 200ms', 'wait 10ms', 'latency s1 s2 30ms', 'wait 10ms']);

    const file = join(folder, format);
    const exports = new Exports({ [format]: file });
    exports.take(records, lab.world);
    exports.end();
    expect(readFileSync(file, 'utf8').match(/\w+(?= S1\S+S2)/g)).toEqual(['slow', 'mend']);
  },
);
