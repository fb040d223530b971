// Runs random scripts without a header, and checks them against a plain map. LOOM_SCRIPTS sets their number, and
// LOOM_SEED the first seed.
// @ci
import { expect, test } from 'vitest';
import { startInMemory } from '../in-memory/in-memory.ts';
import { readScript } from './script.ts';
import { ScriptRun } from './script-run.ts';
import { openOperations } from '../../projections/topics/cluster/selectors.ts';
import { valueIn } from '../../projections/topics/clients/other-key-space.ts';
import { heldKeys } from '../../projections/topics/transactions/key-lookup.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import { OperationHistory } from '../../sim/judges/operation-history.ts';
import { randomScript } from '../../testing/harness/drivers/random-script.ts';
import { PlainMap } from '../../testing/harness/oracles/plain-map.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

const COUNT = Number(process.env['LOOM_SCRIPTS'] ?? sampled(15, 500));
const FIRST = Number(process.env['LOOM_SEED'] ?? 1);
const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => FIRST + i);

async function run(text: string, seed: number) {
  const read = readScript(text);
  if (!read.ok) throw new Error(read.reason);
  const map = new PlainMap();
  const monitor = new InvariantMonitor();
  const history = new OperationHistory();
  const lab = await startInMemory({
    ...read.script,
    seed,
    isHashed: false,
    onRecords: (records) => {
      for (const record of records) map.take(record);
      monitor.observe(records);
      history.observe(records);
    },
  });
  const script = new ScriptRun(lab, read.script);
  let refusal = null;
  for await (const { answer } of script.lines()) if (!answer.ok) refusal = answer.reason;
  const unanswered = refusal === null ? await script.finish() : null;
  expect(monitor.verdicts().flatMap(({ violation }) => violation?.text ?? [])).toEqual([]);
  expect(checkLinearizable(history.entries()).verdict).not.toBe('violated');
  const twins = [...heldKeys(lab.world).values()].filter(
    ({ key }) => valueIn(lab.world, 'raw', key) !== null && valueIn(lab.world, 'txn', key) !== null,
  );
  expect(twins).toEqual([]);
  return { lab, map, refusal, unanswered };
}

test('reads return what a plain map says, and no script ends unanswered in silence', async () => {
  let reads = 0;
  let refused = 0;
  for (const seed of seeds(COUNT)) {
    const text = randomScript(seed);
    const place = `seed ${seed}\n${text}\n`;
    const { lab, map, refusal, unanswered } = await run(text, seed).catch((error) => {
      throw new Error(place + error.message);
    });
    expect(map.problems, place).toEqual([]);
    if (refusal !== null) expect(refusal, place).toMatch(/\. (Use|Leave out|Restart|Resume) /);
    else if (unanswered === null) expect(openOperations(lab.world), place).toEqual([]);
    reads += map.readCount;
    refused += Number(refusal !== null);
  }
  // These bounds fail if the scripts are refused so often that the test checks little.
  expect(reads).toBeGreaterThan(2 * COUNT);
  expect(refused).toBeLessThan(COUNT / 2);
}, 3_600_000);

test('the plain map notices a read of the other kind of key', async () => {
  const read = readScript('api raw\nput a 100\nbegin\nput a 70\ncommit\nget a');
  if (!read.ok) throw new Error(read.reason);
  const map = new PlainMap();
  const lab = await startInMemory({
    ...read.script,
    onRecords: (records) => records.forEach((record) => map.take(record)),
  });
  for await (const { answer } of new ScriptRun(lab, read.script).lines())
    expect(answer.ok).toBe(true);
  expect(map.problems).toEqual(['Operation 5 read a = 100, not 70.']);
});

const UNRELIABLE = ['s1', 's2', 's3'].flatMap((store) => [
  `link c1 ${store} 20ms jitter 10ms loss 5% duplicate 20% reorder 20%`,
  `link ${store} c1 20ms jitter 10ms loss 5%`,
]);

test('plain transactional lines that race each other and the faults keep every safety check', async () => {
  for (const seed of seeds(Math.ceil(COUNT / 3))) {
    const lines = `${randomScript(seed)}\n`
      .split('\n')
      .filter((line) => /^(put \w+ \d+$|get|delete|scan|(kill|restart) s|split)/.test(line))
      .map((line) => line.replace(/^(put|get|delete) (joe|max|zoe)/, '$1 ann'))
      .flatMap((line, i) => [`${line} &`, `wait ${1 + ((i * 37) % 150)}ms`]);
    const text = ['api txn', ...UNRELIABLE, ...lines, 'wait 5s', "scan ''"].join('\n');
    const { refusal } = await run(text, seed).catch((error) => {
      throw new Error(`seed ${seed}\n${text}\n${error.message}`);
    });
    // PD refuses a split that races another.
    if (refusal !== null) expect(refusal, text).toMatch(/PD|already has an operator/);
  }
}, 3_600_000);
