// A small prompt form that temporarily replaces a column's buttons in the table of steps, and its input fields.

import {
  useState,
  type ComponentProps,
  type FormEvent,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';

interface PromptProps {
  readonly title: string;
  /** `typed` returns the text in one of the fields. */
  readonly onSubmit: (typed: (name: string) => string) => void;
  /** Why the last entry was refused. It shows until the user types again. */
  readonly refusal?: string | undefined;
  readonly onCancel: () => void;
  readonly children: ReactNode;
}

export function Prompt({ title, onSubmit, refusal, onCancel, children }: PromptProps): ReactNode {
  const [isEdited, setEdited] = useState(false);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    setEdited(false);
    const fields = [...event.currentTarget.querySelectorAll('input')];
    onSubmit((name) => fields.find((field) => field.name === name)?.value.trim() ?? '');
  };
  const cancel = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    onCancel();
  };
  return (
    <form
      className="step-prompt"
      aria-label={title}
      onSubmit={submit}
      onKeyDown={cancel}
      onInput={() => setEdited(refusal !== undefined)}
    >
      {refusal !== undefined && !isEdited && <p role="alert">{refusal}</p>}
      <p>{title}</p>
      {children}
      <Button look="bare small" icon="close" aria-label={t('Cancel')} onClick={onCancel} />
    </form>
  );
}

type FieldProps = ComponentProps<'input'> & { readonly label: string };

export const Field = ({ label, ...input }: FieldProps): ReactNode => (
  <input
    className="input"
    aria-label={label}
    placeholder={label}
    autoComplete="off"
    autoCapitalize="off"
    spellCheck={false}
    onFocus={({ target }) => target.select()}
    {...input}
  />
);
