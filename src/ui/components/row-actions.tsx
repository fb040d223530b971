// Renders a list row's buttons. Deleting takes two clicks: the trash button first replaces them with Cancel and Delete.

import { useState, type ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import { Button } from './button.tsx';

interface Props {
  /** The trash button's accessible name. */
  readonly ariaLabel: string;
  readonly confirm: string;
  readonly disabled?: boolean;
  readonly onDelete: () => Promise<void>;
  /** The row's other buttons. */
  readonly children: ReactNode;
}

export function RowActions({ ariaLabel, confirm, disabled, onDelete, children }: Props) {
  const [asking, setAsking] = useState(false);
  return (
    <>
      {asking ? (
        <Button look="small" onClick={() => setAsking(false)}>
          {t('Cancel')}
        </Button>
      ) : (
        children
      )}
      {asking ? (
        <Button look="small danger" onClick={() => void onDelete().then(() => setAsking(false))}>
          {confirm}
        </Button>
      ) : (
        <Button
          look="small"
          icon="trash"
          aria-label={ariaLabel}
          disabled={disabled}
          onClick={() => setAsking(true)}
        />
      )}
    </>
  );
}
