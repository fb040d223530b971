// Tests changing the varied values of the built-in experiments in their forms.

import { expect, test } from 'vitest';
import { labelsBeside, legendOf, resultLabels } from '../../experiments/chart/labels.ts';
import { DEFAULT_CHART_VIEW, plotDataOf } from '../../experiments/chart/plot-data.ts';
import { variedIn } from '../../experiments/experiment.ts';
import { applySetup } from '../../experiments/setup/apply-setup.ts';
import { setupOf, type KnobRow } from '../../experiments/setup/setup.ts';
import { accepted } from '../../testing/release/testdata.ts';
import { builtInExperiment, EXPERIMENT_IDS } from './all.ts';

const row = (knob: string, values: string): KnobRow => ({ knob, values });

const builtIn = EXPERIMENT_IDS.flatMap((id) => builtInExperiment(id) ?? []);
const variables = builtIn.flatMap((experiment) =>
  variedIn(experiment).map(({ label }, i) => [experiment.id, label, experiment, i] as const),
);

test.each(variables)('%s refuses nonsense for “%s”, and names it', (_, label, experiment, i) => {
  const setup = setupOf(experiment);
  const { knob, values } = setup.varied[i]!;
  const [first] = values.split(', ');
  for (const wrong of ['-5', 'abc', first]) {
    const varied = setup.varied.with(i, row(knob, `${first}, ${wrong}`));
    expect(applySetup(experiment, { ...setup, varied })).toMatchObject({
      field: 'vary',
      reason: expect.stringContaining(label),
    });
  }
});

test('no name of a curve is cut off, on a wide chart or a narrow one', () => {
  const distance = builtInExperiment('distance')!;
  const setup = setupOf(distance);
  const varied = setup.varied.with(1, row('$second', '30, 90'));
  const { experiment } = accepted(applySetup(distance, { ...setup, varied }));
  const labels = resultLabels(plotDataOf(experiment, [], DEFAULT_CHART_VIEW));
  const wanted = labels.map((label) => ({ label, y: 0 }));
  for (const marks of [labelsBeside(wanted, 0, 400), legendOf(labels, 180).marks]) {
    const words = marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join(' ');
    expect(words).toContain('Distance of the second replica: 90\u00a0ms');
  }
});
