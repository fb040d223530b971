// Tests the form that changes an experiment’s setup, and the starter templates that it offers.
import { expect, test } from 'vitest';
import { EXPERIMENT_FILE } from '../../experiments/experiment-file.ts';
import { readData } from '../../scenes/file-format.ts';
import { THIS_THREAD as threads } from '../../experiments/jobs.ts';
import { runExperiment } from '../../experiments/run-experiment.ts';
import { applySetup } from '../../experiments/setup/apply-setup.ts';
import { knobsOf, readValues } from '../../experiments/setup/knobs.ts';
import { fixedRowsOf, setupOf, type Setup } from '../../experiments/setup/setup.ts';
import { builtInExperiment, EXPERIMENT_IDS } from './all.ts';
import { newExperiment } from './new-experiment.ts';
import { starters } from './starters.ts';

function withSetup(id: string, fields: Partial<Setup>) {
  const original = builtInExperiment(id)!;
  const applied = applySetup(original, { ...setupOf(original), seeds: '1', ...fields });
  if (!applied.ok) throw new Error(`${applied.field}: ${applied.reason}`);
  return applied.experiment;
}

async function valuesOf(id: string, fields: Partial<Setup>) {
  const runs = await runExperiment(withSetup(id, fields), { threads });
  return runs.map((run) => (run.ok ? run.values[0] : run.reason));
}

const STORES = [{ knob: 'stores', values: '3, 5' }];
const NUMBERS = [expect.any(Number), expect.any(Number)];

test.each(EXPERIMENT_IDS)('%s runs with different store counts', async (id) => {
  expect(await valuesOf(id, { varied: STORES })).toEqual(NUMBERS);
});

test.each(starters())(
  'every measure of $title produces a number',
  async ({ steps, measures, axis }) => {
    const varied = axis ? [...STORES, { ...axis, values: '10' }] : STORES;
    for (const measure of measures)
      expect(await valuesOf('replicas', { varied, steps, measure })).toEqual(NUMBERS);
  },
);

test('a write that is never confirmed counts as late, and the axis uses the learner’s label', async () => {
  const { steps, measures, axis } = starters().find((each) => each.axis)!;
  const varied = [{ ...axis!, values: '0, 100' }];
  const experiment = withSetup('replicas', { varied, steps, measure: measures[0] });
  expect(experiment.x).toMatchObject({ label: 'Messages lost', unit: '%' });
  expect(await runExperiment(experiment, { threads })).toMatchObject([
    { isLate: false },
    { isLate: true },
  ]);
  const again = setupOf(experiment);
  const renamed = applySetup(experiment, { ...again, varied: [{ ...varied[0]!, label: 'Loss' }] });
  expect(renamed).toMatchObject({ experiment: { x: { label: 'Loss' } } });
});

test('a fixed variable is offered only while it is in use, and becomes a cluster constant', () => {
  const original = builtInExperiment('replicas')!;
  const rowsWith = (varied: Setup['varied']) =>
    fixedRowsOf(original, knobsOf(original), { ...setupOf(original), varied });
  const varied = [{ knob: 'disk.fsync', values: '10' }];
  expect(rowsWith(STORES)).toEqual([]);
  expect(rowsWith(varied)).toEqual([{ knob: '$replicas', values: '3' }]);
  expect(withSetup('replicas', { varied }).cluster.stores).toBe(3);
});

test('every setting can be varied', () => {
  const settings = knobsOf(builtInExperiment('replicas')!).filter(({ kind }) => kind === 'setting');
  for (const { id, usual } of settings) {
    const { cluster, x, about } = withSetup('replicas', {
      varied: [{ knob: id, values: `${usual}` }],
    });
    expect(cluster.config[id]).toBe(`{{${x.name}}}`);
    expect(about).toContain(`${id}: `);
  }
});

test('a varied setting and a fixed variable both apply to the run', async () => {
  const fixed = [
    ...setupOf(builtInExperiment('distance')!).fixed,
    { knob: '$second', values: '30 ms' },
  ];
  const values = await valuesOf('distance', {
    varied: [{ knob: 'disk.fsync', values: '10ms 0.11s' }],
    fixed,
  });
  expect(values).toEqual([expect.closeTo(74, -1), expect.closeTo(174, -1)]);
});

test('the author’s text survives only a change of seeds, and the theory also survives new values', () => {
  const kept = (fields: Partial<Setup>) => {
    const { conclusions, theories } = withSetup('replicas', fields);
    return [conclusions.length, theories.length];
  };
  expect(kept({})).toEqual([1, 1]);
  expect(kept({ varied: [{ knob: '$replicas', values: '3, 4' }] })).toEqual([0, 1]);
  expect(kept({ fixed: [{ knob: 'raftstore.prevote', values: 'off' }] })).toEqual([0, 0]);
});

test.each([
  [{ varied: [{ knob: '$x', values: '1' }] }, 'vary: Nothing uses'],
  [{ varied: [...STORES, ...STORES] }, 'vary: Both rows'],
  [{ varied: [{ knob: 'stores', values: ' ' }] }, 'vary: Enter a value for Stores.'],
  [{ steps: '- do: kil s{{$replicas}}' }, 'script: Step 1, do:'],
  [{ seeds: 'many' }, 'seeds:'],
])('the form explains what is wrong with %j', (fields, reason) => {
  expect(() => withSetup('replicas', fields)).toThrow(reason);
});

test.each([
  ['5, 10, 1,500', [5, 10, 1500]],
  ['100,200', [100, 200]],
  ['[5 ms 1 s]', [5, 1000]],
  ['５，１０', [5, 10]],
])('values are parsed the way people type them: %s', (typed, values) => {
  const [distance] = knobsOf(builtInExperiment('distance')!);
  expect(readValues(distance!, typed)).toEqual({ ok: true, values });
});

test('a new experiment runs without edits', async () => {
  const read = readData(EXPERIMENT_FILE, { ...newExperiment, seeds: 1 });
  if (!read.ok) throw new Error(read.reason);
  const runs = await runExperiment(read.experiment, { threads });
  expect(runs).toMatchObject([{ isLate: false }, { isLate: false }, { isLate: false }]);
});
