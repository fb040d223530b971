// A drop-down list with a description for each option.

import { Select } from 'radix-ui';
import { Icon } from './icon.tsx';

interface ChoiceProps<T extends string> {
  /** The accessible name. */
  readonly label: string;
  readonly value: T;
  readonly options: readonly (readonly [value: T, label: string, description: string])[];
  readonly onChoose: (value: T) => void;
  readonly className?: string;
}

export function Choice<T extends string>(props: ChoiceProps<T>) {
  const { label, value, options, onChoose, className = '' } = props;
  return (
    <Select.Root value={value} onValueChange={(chosen) => onChoose(chosen as T)}>
      <Select.Trigger className={`select ${className}`} aria-label={label}>
        <Select.Value />
        <Select.Icon className="select-icon">
          <Icon name="down" />
        </Select.Icon>
      </Select.Trigger>
      <Select.Portal>
        <Select.Content className="menu floating" position="popper" sideOffset={4}>
          <Select.Viewport>
            {options.map(([each, text, description]) => (
              <Select.Item key={each} value={each} className="menu-item">
                <Select.ItemText>{text}</Select.ItemText>
                <span className="menu-aside">{description}</span>
              </Select.Item>
            ))}
          </Select.Viewport>
        </Select.Content>
      </Select.Portal>
    </Select.Root>
  );
}
