// The form of "Change the setup": what to vary, what happens in each run, and what to measure.

import { useMemo, useState, type ReactNode } from 'react';
import type { Experiment } from '../../../../experiments/experiment.ts';
import { knobsOf } from '../../../../experiments/setup/knobs.ts';
import {
  fixedRowsOf,
  setupOf,
  type MeasureRow,
  type Setup,
} from '../../../../experiments/setup/setup.ts';
import { t } from '../../../../language/translate.ts';
import { starters, type Starter } from '../../../../lessons/experiments/starters.ts';
import { FixedRows, VariedRows } from './knob-rows.tsx';

interface SetupFormProps {
  readonly original: Experiment;
  readonly setup: Setup;
  /** The part with this field of the file is marked as wrong. */
  readonly wrongField: string | null;
  readonly onChange: (setup: Setup) => void;
}

export function SetupForm({ original, setup, wrongField, onChange }: SetupFormProps): ReactNode {
  const knobs = useMemo(() => knobsOf(original), [original]);
  const all = useMemo(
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
  const [chosen, setChosen] = useState(() =>
    Math.max(
      0,
      all.findIndex(({ steps }) => steps === setup.steps),
    ),
  );
  const change = (fields: Partial<Setup>): void => onChange({ ...setup, ...fields });
  const start = (position: number): void => {
    const starter = all[position];
    setChosen(position);
    if (starter === undefined) return;
    const varied = starter.axis ? [starter.axis] : setup.varied;
    change({ varied, steps: starter.steps, measure: rowOf(starter.measures[0]) });
  };
  return (
    <div className="setup-form">
      <Part
        title={t('What do you vary?')}
        isWrong={wrongField === 'vary' || wrongField === 'seeds'}
      >
        <VariedRows knobs={knobs} rows={setup.varied} onChange={(varied) => change({ varied })} />
        <label className="field setup-seeds">
          {t('Runs at each point')}
          <input
            className="input"
            inputMode="numeric"
            value={setup.seeds}
            onChange={({ target }) => change({ seeds: target.value })}
          />
        </label>
      </Part>
      <Part title={t('What happens in each run?')} isWrong={wrongField === 'script'}>
        <label className="field">
          {t('Start from')}
          <select
            className="input"
            value={chosen}
            onChange={({ target }) => start(Number(target.value))}
          >
            {all.map(({ title }, i) => (
              <option key={title} value={i}>
                {title}
              </option>
            ))}
          </select>
        </label>
        <label className="field">
          {t('Steps: “do” gives console commands, and “until” waits')}
          <textarea
            className="input"
            rows={9}
            wrap="off"
            spellCheck={false}
            autoCapitalize="off"
            value={setup.steps}
            onChange={({ target }) => change({ steps: target.value })}
          />
        </label>
      </Part>
      <Part title={t('What do you measure?')} isWrong={wrongField === 'measure'}>
        <MeasureFields
          offered={all[chosen]?.measures ?? []}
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

const rowOf = ({ name, value, label, unit }: MeasureRow): MeasureRow => ({
  name,
  value,
  label,
  unit,
});

function Part({
  title,
  isWrong,
  children,
}: {
  readonly title: string;
  readonly isWrong: boolean;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <fieldset className="setup-part" data-wrong={isWrong}>
      <legend>{title}</legend>
      {children}
    </fieldset>
  );
}

interface MeasureProps {
  readonly offered: readonly MeasureRow[];
  readonly measure: MeasureRow;
  readonly onChange: (measure: MeasureRow) => void;
}

const OWN_MEASURE: MeasureRow = { name: 'result', value: '', label: '', unit: '' };

function MeasureFields({ offered, measure, onChange }: MeasureProps): ReactNode {
  const position = offered.findIndex(({ value }) => value === measure.value);
  // An offered measure's label and unit would be false for another expression.
  const retype = (value: string): void =>
    onChange({ ...(offered[position]?.label === measure.label ? OWN_MEASURE : measure), value });
  return (
    <>
      <label className="field">
        {t('Measure (context: noun)')}
        <select
          className="input"
          value={position}
          onChange={({ target }) => onChange(rowOf(offered[Number(target.value)] ?? OWN_MEASURE))}
        >
          {offered.map(({ name, label }, i) => (
            <option key={name} value={i}>
              {label}
            </option>
          ))}
          <option value={-1}>{t('An expression of your own')}</option>
        </select>
      </label>
      <label className="field">
        {t('Expression, evaluated at the end of a run')}
        <input
          className="input"
          spellCheck={false}
          autoCapitalize="off"
          placeholder="count('network/sent')"
          value={measure.value}
          onChange={({ target }) => retype(target.value)}
        />
      </label>
      <div className="setup-row">
        <label className="field">
          {t('Title of the chart')}
          <input
            className="input"
            maxLength={80}
            value={measure.label}
            onChange={({ target }) => onChange({ ...measure, label: target.value })}
          />
        </label>
        <label className="field">
          {t('Unit')}
          <input
            className="input"
            maxLength={20}
            value={measure.unit}
            onChange={({ target }) => onChange({ ...measure, unit: target.value })}
          />
        </label>
      </div>
    </>
  );
}
