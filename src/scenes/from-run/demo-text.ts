// Writes a demo's steps as a Playwright test.
// Untranslated file: it writes a program.

import { meaningsOfEdition } from '../../lab/dialects/meanings.ts';
import type { LinkedMoment } from '../../lab/recording/moment-link.ts';
import { WITHIN_MAX } from '../../lab/syntax/argument-limits.ts';
import { decimal } from '../../lab/syntax/print-duration.ts';
import type { Recording } from '../../sim/recording.ts';
import type { Micros } from '../../tikv/ids.ts';
import { opensWithSamples } from '../../sim/mark.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { apiOfRun } from './run-keys.ts';

/** An `inputs` step runs the console command `step`, `count` times. */
export type DemoStep =
  | { readonly type: 'line'; readonly line: string; readonly isRefused: boolean }
  | { readonly type: 'wait'; readonly time: Micros }
  | { readonly type: 'inputs'; readonly count: number };

interface DemoPlan extends LinkedMoment {
  readonly address: string;
  /** The virtual time at which `address` opens the run, or null if it starts a new cluster. */
  readonly linkedAt: Micros | null;
  readonly steps: readonly DemoStep[];
}

/** Returns the query string that opens this run's cluster, on the workbench unless the run has sample keys. */
export function queryOf({ seed, cluster, commands }: Recording): string {
  const { stores, clients, settings } = cluster;
  const pairs = Object.entries({ seed, stores, clients, ...settings });
  const screen = opensWithSamples(commands) ? '' : 'bench&';
  return `?${screen}${pairs.map((pair) => pair.join('=')).join('&')}`;
}

export function demoText({ recording, hash, address, linkedAt, steps }: DemoPlan): string {
  const body = [
    '// A demo plays at a viewer’s speed. To skip all waiting, add test.use({ pace: Infinity }) above.',
    'test.setTimeout(0);',
    ...(linkedAt === null ? [] : [linkRemark(linkedAt)]),
    `await demo.open(${literal(address)}, { exact: true, edition: ${lastEdition(recording)}, api: '${demoApi(recording)}' });`,
    ...(recording.commands.some(({ mark }) => mark?.step) ? ["await demo.view('steps');"] : []),
    ...steps.flatMap(statements),
    `expect(await demo.hash()).toBe('${hash}');`,
  ];
  return [
    "import { expect, test } from 'tikv-loom/playwright';",
    '',
    `test('a run with seed ${recording.seed}', async ({ demo }) => {`,
    ...body.map((line) => `  ${line}`),
    '});',
    '',
  ].join('\n');
}

/** Returns the engine version after the last upgrade, which is the one that all of the demo's steps run on. */
export const lastEdition = ({ edition, commands }: Recording): number =>
  commands.reduce(
    (last, { command }) => (command.type === 'upgrade' ? command.edition : last),
    edition,
  );

export const demoApi = (recording: Recording): KeySpace =>
  meaningsOfEdition(lastEdition(recording)).dialect.api ?? apiOfRun(recording);

const linkRemark = (at: Micros): string =>
  at === 0
    ? '// The link opens the cluster at its very beginning.'
    : `// The link holds the first ${exactly(at)} of the run, which console lines cannot repeat.`;

function statements(step: DemoStep): string[] {
  switch (step.type) {
    case 'line': {
      const call = `await demo.run(${literal(step.line)})`;
      return [
        step.isRefused ? `${call}.catch(() => {}); // The cluster refuses this.` : `${call};`,
      ];
    }
    case 'wait': {
      const time = Math.min(step.time, WITHIN_MAX);
      const rest = time < step.time ? statements({ ...step, time: step.time - time }) : [];
      return [`await demo.wait('${exactly(time)}');`, ...rest];
    }
    case 'inputs': {
      const loop = step.count === 1 ? '' : `for (let i = 0; i < ${step.count}; i++) `;
      return [`${loop}await demo.run('step');`];
    }
  }
}

/** Formats a time with full precision but in a readable unit, such as `1.250017s` rather than `1250017us`. */
const exactly = (time: Micros): string =>
  time < 1_000_000 ? `${decimal(time, 1000)}ms` : `${decimal(time, 1_000_000)}s`;

/** Quotes text as a JavaScript string. It never uses a template literal, so backticks and `$` need no escaping. */
const literal = (text: string): string =>
  /['\\]|[^ -~]/.test(text) ? JSON.stringify(text) : `'${text}'`;
