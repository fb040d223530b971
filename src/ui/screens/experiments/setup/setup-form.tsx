// The "Change the setup" form: what to vary, what happens in each run, and what to measure.

import { useMemo, useState, type PropsWithChildren, type ReactNode } from 'react';
import type { Experiment } from '../../../../experiments/experiment.ts';
import { knobsOf } from '../../../../experiments/setup/knobs.ts';
import {
  fixedRowsOf,
  setupOf,
  measureRow,
  type MeasureRow,
  type Setup,
} from '../../../../experiments/setup/setup.ts';
import { t } from '../../../../language/translate.ts';
import { starters, type Starter } from '../../../../lessons/experiments/starters.ts';
import { SelectField, TextField } from '../../../components/fields.tsx';
import { FixedRows, VariedRows } from './knob-rows.tsx';

interface SetupFormProps {
  readonly original: Experiment;
  readonly setup: Setup;
  /** The experiment field that has an error, if any. Its section of the form is highlighted. */
  readonly wrongField: string | null;
  readonly onChange: (setup: Setup) => void;
}

export function SetupForm({ original, setup, wrongField, onChange }: SetupFormProps): ReactNode {
  const knobs = useMemo(() => knobsOf(original), [original]);
  const presets = useMemo(
    (): Starter[] => [
      {
        title: t('As in this experiment'),
        steps: setupOf(original).steps,
        measures: original.measures,
      },
      ...starters(),
    ],
    [original],
  );
  const [chosen, setChosen] = useState(() => {
    const index = presets.findIndex(({ steps }) => steps === setup.steps);
    return Math.max(0, index);
  });
  const change = (fields: Partial<Setup>): void => onChange({ ...setup, ...fields });
  const applyPreset = (position: number): void => {
    const starter = presets[position];
    setChosen(position);
    if (starter === undefined) return;
    const varied = starter.axis ? [starter.axis] : setup.varied;
    change({ varied, steps: starter.steps, measure: measureRow(starter.measures[0]) });
  };
  return (
    <div className="setup-form">
      <Part
        title={t('What do you vary?')}
        isWrong={wrongField === 'vary' || wrongField === 'seeds'}
      >
        <VariedRows knobs={knobs} rows={setup.varied} onChange={(varied) => change({ varied })} />
        <TextField
          className="field setup-seeds"
          label={t('Runs at each point')}
          inputMode="numeric"
          value={setup.seeds}
          onChange={(seeds) => change({ seeds })}
        />
      </Part>
      <Part title={t('What happens in each run?')} isWrong={wrongField === 'script'}>
        <SelectField
          label={t('Start from')}
          options={presets.map(({ title }, i) => [i, title])}
          value={chosen}
          onChange={(choice) => applyPreset(Number(choice))}
        />
        <TextField
          label={t('Steps: “do” gives console commands, and “until” waits')}
          rows={9}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          value={setup.steps}
          onChange={(steps) => change({ steps })}
        />
      </Part>
      <Part title={t('What do you measure?')} isWrong={wrongField === 'measure'}>
        <MeasureFields
          offered={presets[chosen]?.measures ?? []}
          measure={setup.measure}
          onChange={(measure) => change({ measure })}
        />
      </Part>
      <Part title={t('What stays the same?')} isWrong={wrongField === 'cluster'}>
        <FixedRows
          knobs={knobs}
          rows={fixedRowsOf(original, knobs, setup)}
          onChange={(fixed) => change({ fixed })}
        />
      </Part>
    </div>
  );
}

type PartProps = PropsWithChildren<{ readonly title: string; readonly isWrong: boolean }>;

const Part = ({ title, isWrong, children }: PartProps): ReactNode => (
  <fieldset className="setup-part" data-wrong={isWrong}>
    <legend>{title}</legend>
    {children}
  </fieldset>
);

interface MeasureProps {
  readonly offered: readonly MeasureRow[];
  readonly measure: MeasureRow;
  readonly onChange: (measure: MeasureRow) => void;
}

const CUSTOM_MEASURE: MeasureRow = { name: 'result', value: '', label: '', unit: '' };

function MeasureFields({ offered, measure, onChange }: MeasureProps): ReactNode {
  const position = offered.findIndex(({ value }) => value === measure.value);
  // Editing the expression clears a predefined measure's label and unit, which would no longer apply.
  const retype = (value: string): void =>
    onChange({ ...(offered[position]?.label === measure.label ? CUSTOM_MEASURE : measure), value });
  return (
    <>
      <SelectField
        label={t('Measure (context: noun)')}
        options={offered.map(({ label }, i) => [i, label])}
        value={position}
        onChange={(choice) => onChange(measureRow(offered[Number(choice)] ?? CUSTOM_MEASURE))}
      >
        <option value={-1}>{t('An expression of your own')}</option>
      </SelectField>
      <TextField
        label={t('Expression, evaluated at the end of a run')}
        spellCheck={false}
        autoCapitalize="off"
        placeholder="count('network/sent')"
        value={measure.value}
        onChange={retype}
      />
      <div className="setup-row">
        <TextField
          label={t('Title of the chart')}
          maxLength={80}
          value={measure.label}
          onChange={(label) => onChange({ ...measure, label })}
        />
        <TextField
          label={t('Unit')}
          maxLength={20}
          value={measure.unit}
          onChange={(unit) => onChange({ ...measure, unit })}
        />
      </div>
    </>
  );
}
