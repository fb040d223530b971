// The standard button, used in all bars, lists and dialogs.

import type { ComponentProps } from 'react';
import { Hint } from './hint.tsx';
import { Icon, type IconName } from './icon.tsx';

interface ButtonProps extends ComponentProps<'button'> {
  /** Any of `small`, `primary`, `danger`, `bare` and `plain`, or just one of `text`, `chip` and `link`. See controls.css. */
  readonly look?: string;
  readonly icon?: IconName | undefined;
  readonly iconSize?: number;
  /** The tooltip. It is also the accessible name of an icon-only button. */
  readonly hint?: string | undefined;
  /** The keyboard shortcut, shown in the tooltip. */
  readonly shortcut?: string | undefined;
}

const STANDALONE_CLASSES: Readonly<Record<string, string>> = {
  '': 'button',
  text: 'text-button',
  chip: 'chip',
  link: 'lesson-link',
};

export function Button(props: ButtonProps) {
  const { look = '', icon, iconSize, hint, shortcut, className = '', children, ...rest } = props;
  // Untranslated: these are CSS class names.
  const looks = STANDALONE_CLASSES[look] ?? `button ${look.replace(/\w+/g, 'button-$&')}`;
  const button = (
    <button
      type="button"
      className={`${looks} ${className}`.trim()}
      aria-label={children === undefined ? hint : undefined}
      {...rest}
    >
      {icon !== undefined && <Icon name={icon} {...(iconSize && { size: iconSize })} />}
      {children}
    </button>
  );
  if (hint === undefined) return button;
  return (
    <Hint words={hint} shortcut={shortcut}>
      {button}
    </Hint>
  );
}
