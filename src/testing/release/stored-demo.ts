// Exports a run as a demo, and plays such a demo on an in-memory cluster instead of the page.

import { strictEqual } from 'node:assert';
import type { ClusterLab } from '../../lab/lab.ts';
import { demoFromRun } from '../../scenes/from-run/demo-from-run.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { runDemoText } from '../fixtures/free-play.ts';
import { labAt } from '../harness/drivers/lab-at.ts';
import { accepted } from './testdata.ts';

/** Exports a run as a demo script. The run must begin by writing the sample keys, as the first screen does. */
export async function writeDemo(lab: ClusterLab): Promise<string> {
  const run = { recording: lab.conductor.recording(), hash: lab.hash() };
  return accepted(await demoFromRun(run, __BUILD_ID__)).text;
}

export async function openDemo(text: string): Promise<object> {
  let lab!: ClusterLab;
  const demo = {
    async open(
      query: string,
      { edition, api }: { edition: number; api?: KeySpace },
    ): Promise<void> {
      lab = await labAt(query, edition, api);
    },
    run: async (line: string): Promise<object> => accepted(await lab.run(line)),
    wait: (time: string): Promise<object> => demo.run(`wait ${time}`),
    hash: (): string => lab.hash(),
  };
  await runDemoText(text, demo, (found: string) => ({
    toBe: (hash: string) => strictEqual(found, hash),
  }));
  return { hash: lab.hash() };
}
