// Renders labeled native form controls. Each one passes its new value to `onChange`, rather than an event.

import type { ChangeEvent, ComponentProps, InputHTMLAttributes, ReactNode } from 'react';

interface Labeled {
  readonly label: string;
  /** The class of the `<label>` that wraps the control. */
  readonly className?: string;
}

interface TextFieldProps
  extends Labeled, Omit<InputHTMLAttributes<HTMLElement>, 'onChange' | 'className'> {
  /** If set, the field is a textarea with this many rows. */
  readonly rows?: number;
  readonly wrap?: 'off';
  readonly onChange?: (text: string) => void;
}

export function TextField(props: TextFieldProps): ReactNode {
  const { label, className = 'field', onChange, ...rest } = props;
  const Tag = rest.rows === undefined ? 'input' : 'textarea';
  const report = ({ target }: ChangeEvent<{ value: string }>): void => onChange?.(target.value);
  return (
    <label className={className}>
      {label}
      <Tag className="input" onChange={report} {...rest} />
    </label>
  );
}

/** A read-only field for copying text manually. Focusing it selects all of the text. */
export const CopyField = ({ label, text }: { label: string; text: string }): ReactNode => (
  <label className="desk-field">
    {label}
    <textarea
      className="input"
      readOnly
      rows={3}
      value={text}
      onFocus={({ target }) => target.select()}
    />
  </label>
);

/** An option's value and label, or a heading with a group of options. */
export type SelectOption =
  | readonly [value: string | number, words: string]
  | { readonly heading: string; readonly options: readonly SelectOption[] };

export const Options = ({ of }: { of: readonly SelectOption[] }): ReactNode =>
  of.map((option) =>
    'heading' in option ? (
      <optgroup key={option.heading} label={option.heading}>
        <Options of={option.options} />
      </optgroup>
    ) : (
      <option key={option[0]} value={option[0]}>
        {option[1]}
      </option>
    ),
  );

interface SelectProps extends Omit<ComponentProps<'select'>, 'onChange'> {
  /** The options, rendered before any children. */
  readonly options: readonly SelectOption[];
  readonly onChange: (value: string) => void;
}

export const Select = ({ options, onChange, children, ...rest }: SelectProps): ReactNode => (
  <select className="input" onChange={({ target }) => onChange(target.value)} {...rest}>
    <Options of={options} />
    {children}
  </select>
);

export const SelectField = ({
  label,
  className = 'field',
  ...select
}: Labeled & SelectProps): ReactNode => (
  <label className={className}>
    {label}
    <Select {...select} />
  </label>
);

interface CheckboxProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly onChange: (checked: boolean) => void;
}

/** A checkbox that uses its children as its label. */
export const Checkbox = ({ className, onChange, children, ...rest }: CheckboxProps): ReactNode => (
  <label className={className}>
    <input type="checkbox" onChange={({ target }) => onChange(target.checked)} {...rest} />
    {children}
  </label>
);
