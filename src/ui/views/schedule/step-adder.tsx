// Lets the user build a schedule with the mouse. It prompts for a step's kind, key and value, or a key's initial value.

import type { CSSProperties, ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { typedFormOf } from '../../../projections/explanations/actions/typed-value.ts';
import { STEP_VERBS } from '../../../projections/pictures/steps/step-words.ts';
import { shown } from '../../../projections/state/format.ts';
import {
  keysOf,
  nameOfTxn,
  startValues,
  type Schedule,
} from '../../../schedules/notation/schedule.ts';
import {
  START_VALUE,
  withSteps,
  withTypedStart,
  withTypedWrite,
  type ScheduleEdit,
} from '../../../schedules/notation/typed-step.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { Field, Prompt } from '../steps/prompt-form.tsx';

const KINDS = {
  read: 'eye',
  write: 'send',
  lock: 'lock',
  insert: 'add',
  delete: 'trash',
  scan: 'search',
} as const;

/** The state of the open prompt. For a write, the key is chosen before the value. */
export type Adding = Readonly<
  { refusal?: string } & (
    | { txn: number; does: keyof typeof KINDS; key?: Bytes }
    | { txn?: undefined; does: 'start'; key: Bytes }
  )
>;

export interface Adder {
  readonly schedule: Schedule;
  readonly adding: Adding | null;
  readonly setAdding: (adding: Adding | null) => void;
  readonly onEdit: (schedule: Schedule) => void;
}

/** Applies an edit and closes the prompt, or leaves the prompt open with the reason why the edit is refused. */
function apply({ adding, setAdding, onEdit }: Adder, edit: ScheduleEdit): void {
  setAdding(edit.ok ? null : adding && { ...adding, refusal: edit.reason });
  if (edit.ok) onEdit(edit.schedule);
}

export function chooseKey(adder: Adder, key: Bytes): void {
  const { schedule, adding, setAdding } = adder;
  if (adding?.txn === undefined || adding.does === 'scan') return;
  const { txn, does } = adding;
  const edit = withSteps(schedule, { txn, does, key });
  if (edit.ok && (does === 'write' || does === 'insert')) setAdding({ txn, does, key });
  else apply(adder, edit);
}

interface ButtonProps {
  readonly adder: Adder;
  readonly txn: number;
  readonly label: string;
}

export function AddButton({ adder, txn, label }: ButtonProps): ReactNode {
  const opener = (
    <Button
      look="text"
      aria-label={t('Add a step to {name}', { name: nameOfTxn(txn) })}
      data-adds={txn}
    >
      {label}
    </Button>
  );
  return (
    <Menu opener={opener} onCloseAutoFocus={(event) => adder.adding && event.preventDefault()}>
      {(Object.keys(KINDS) as (keyof typeof KINDS)[]).map((does) => (
        <MenuItem key={does} icon={KINDS[does]} onSelect={() => adder.setAdding({ txn, does })}>
          {STEP_VERBS[does]()}
        </MenuItem>
      ))}
    </Menu>
  );
}

/** The keys suggested for a new schedule. */
const FIRST_KEYS = ['x', 'y'];

export function AddPrompt({ adder, style }: { adder: Adder; style?: CSSProperties }): ReactNode {
  const { schedule, adding, setAdding } = adder;
  if (adding === null) return null;
  const form = (
    title: string,
    onSubmit: (typed: (name: string) => string) => void,
    fields: ReactNode,
  ): ReactNode => (
    <div style={style} className="schedule-prompt">
      <Prompt
        key={title}
        title={title}
        refusal={adding.refusal}
        onCancel={() => setAdding(null)}
        onSubmit={onSubmit}
      >
        {fields}
        <Button look="primary small" type="submit">
          {adding.does === 'start' ? t('Set') : t('Add')}
        </Button>
      </Prompt>
    </div>
  );
  if (adding.does === 'start') {
    const { key } = adding;
    const value = new Map(startValues(schedule)).get(key) ?? '';
    return form(
      t('{key} starts with', { key: shown(key) }),
      (typed) => apply(adder, withTypedStart(schedule, key, typed('value'))),
      <Field
        name="value"
        label={t('value')}
        defaultValue={typedFormOf(value, START_VALUE)}
        autoFocus
      />,
    );
  }
  const { txn, does, key } = adding;
  if (does === 'scan')
    return form(
      t('Leave both empty to scan all keys.'),
      (typed) =>
        apply(
          adder,
          withSteps(schedule, {
            txn,
            does,
            from: bytesOfPrintable(typed('from')),
            to: bytesOfPrintable(typed('to')),
          }),
        ),
      <>
        <Field name="from" label={t('from key')} autoFocus />
        <Field name="to" label={t('before key')} />
      </>,
    );
  if (key !== undefined && (does === 'write' || does === 'insert'))
    return form(
      does === 'write'
        ? t('Value of {key}, such as 5 or +10 (optional)', { key: shown(key) })
        : t('Value of {key} (optional)', { key: shown(key) }),
      (typed) => apply(adder, withTypedWrite(schedule, { txn, does, key }, typed('value'))),
      <Field name="value" label={t('value')} autoFocus />,
    );
  const known = keysOf(schedule);
  const keys = known.every((each) => FIRST_KEYS.includes(each)) ? FIRST_KEYS : known;
  return form(
    t('{verb} which key?', { verb: STEP_VERBS[does]() }),
    (typed) => typed('key') !== '' && chooseKey(adder, bytesOfPrintable(typed('key'))),
    <>
      {keys.map((each, place) => (
        <Button
          key={each}
          look="small"
          className="step-key"
          autoFocus={place === 0}
          onClick={() => chooseKey(adder, each)}
        >
          <span className="ellipsis">{shown(each)}</span>
        </Button>
      ))}
      <Field name="key" label={t('other (context: a key)')} enterKeyHint="go" />
    </>,
  );
}
