// The rows of the "Change the setup" form that choose which parameters (knobs) vary and which stay fixed.

import type { ReactNode } from 'react';
import { FREE_NAME, type Knob } from '../../../../experiments/setup/knobs.ts';
import { fixedRow, knobOf, variedRow, type KnobRow } from '../../../../experiments/setup/setup.ts';
import { t } from '../../../../language/translate.ts';
import { Button } from '../../../components/button.tsx';
import { SelectField, TextField, type SelectOption } from '../../../components/fields.tsx';

interface RowsProps {
  readonly knobs: readonly Knob[];
  readonly rows: readonly KnobRow[];
  readonly onChange: (rows: readonly KnobRow[]) => void;
}

export function VariedRows({ knobs, rows, onChange }: RowsProps): ReactNode {
  const choose = (i: number, knob: Knob | null): void =>
    onChange(knob === null ? rows.slice(0, i) : rows.toSpliced(i, 1, variedRow(knob)));
  return [t('Along the x axis'), t('One curve for each')].map((label, i) => {
    const row = rows[i];
    const knob = row && knobOf(knobs, row);
    return (
      <div key={label} className="setup-varied">
        <KnobSelect
          label={label}
          knobs={knobs}
          value={knob?.id ?? ''}
          none={i === 0 ? null : t('Nothing: a single curve')}
          onChoose={(chosen) => choose(i, chosen)}
        />
        {row && knob && (
          <ValueFields row={row} knob={knob} onChange={(next) => onChange(rows.with(i, next))} />
        )}
      </div>
    );
  });
}

interface ValueFieldsProps {
  readonly row: KnobRow;
  readonly knob: Knob;
  readonly onChange: (row: KnobRow) => void;
}

/** Asks for a parameter's values. A custom variable also needs an axis label and a unit, because Loom cannot know them. */
const ValueFields = ({ row, knob, onChange }: ValueFieldsProps): ReactNode => (
  <>
    <TextField
      label={knob.unit === '' ? t('Values') : t('Values, in {unit}', { unit: knob.unit })}
      value={row.values}
      onChange={(values) => onChange({ ...row, values })}
    />
    {knob.id === FREE_NAME && (
      <div className="setup-row">
        <TextField
          label={t('Name of the value')}
          maxLength={80}
          value={row.label ?? knob.label}
          onChange={(label) => onChange({ ...row, label })}
        />
        <TextField
          label={t('Unit of the value')}
          maxLength={20}
          value={row.unit ?? knob.unit}
          onChange={(unit) => onChange({ ...row, unit })}
        />
      </div>
    )}
    <p className="fine-print setup-hint">{knob.about}</p>
  </>
);

export function FixedRows({ knobs, rows, onChange }: RowsProps): ReactNode {
  const others = knobs.filter(
    ({ id, kind }) => kind !== 'name' && !rows.some(({ knob }) => knob === id),
  );
  return (
    <>
      {rows.map((row, i) => {
        const { id, kind, label, unit, about } = knobOf(knobs, row);
        return (
          <div key={id} className="setup-fixed">
            <label title={about}>
              <span>{label}</span>
              <input
                className="input"
                value={row.values}
                onChange={({ target }) => onChange(rows.with(i, { ...row, values: target.value }))}
              />
              <span className="fine-print">{unit}</span>
            </label>
            {kind !== 'name' && (
              <Button
                look="bare small"
                icon="close"
                hint={t('Use the default for {label}', { label })}
                onClick={() => onChange(rows.toSpliced(i, 1))}
              />
            )}
          </div>
        );
      })}
      <KnobSelect
        label={t('Add a setting')}
        knobs={others}
        value=""
        none={t('Choose one')}
        onChoose={(knob) => knob && onChange([...rows, fixedRow(knob)])}
      />
    </>
  );
}

interface KnobSelectProps {
  readonly label: string;
  readonly knobs: readonly Knob[];
  readonly value: string;
  /** The label of the empty choice, or null if a choice is required. */
  readonly none: string | null;
  readonly onChoose: (knob: Knob | null) => void;
}

/** The dropdown's groups, most commonly varied first. A parameter goes in the first group that matches its id. */
const GROUPS: readonly (readonly [RegExp, () => string])[] = [
  [/^\$/, () => t('This experiment')],
  [/^(?:stores|clients|pds|replication\.)/, () => t('The size of the cluster')],
  [/^(?:network|disk)\./, () => t('Network and disks')],
  [
    /election|prevote|quorum|heartbeat-ticks|base-tick|leader-lease/,
    () => t('Elections and leases'),
  ],
  [/^client\./, () => t('Requests of a client')],
  [/^coprocessor\.|split|merge/, () => t('Splits and merges')],
  [/raft-log|snap/, () => t('Logs and snapshots')],
  [/^(?:pd|schedule)\./, () => t('PD and its schedulers')],
  [/./, () => t('Other settings of a store')],
];

const optionGroupsOf = (knobs: readonly Knob[]): SelectOption[] =>
  GROUPS.map(([, title], i) => ({
    heading: title(),
    options: knobs
      .filter(({ id }) => GROUPS.findIndex(([ids]) => ids.test(id)) === i)
      .map(({ id, label }) => [id, label] as const),
  })).filter(({ options }) => options.length > 0);

/** A dropdown of parameters. A native select is used because it handles eighty options well, even on a phone. */
const KnobSelect = ({ label, knobs, value, none, onChoose }: KnobSelectProps): ReactNode => (
  <SelectField
    label={label}
    options={[...(none === null ? [] : [['', none] as const]), ...optionGroupsOf(knobs)]}
    value={value}
    onChange={(choice) => onChoose(knobs.find(({ id }) => id === choice) ?? null)}
  />
);
