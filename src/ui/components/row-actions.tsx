// Renders a list row's buttons. Deleting takes two clicks: the trash button first replaces them with Cancel and Delete.

import { useState, type ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import { Button } from './button.tsx';

interface Props {
  /** The trash button's accessible name. */
  readonly ariaLabel: string;
  /** The label of the button that confirms the deletion. */
  readonly confirm: string;
  readonly disabled?: boolean;
  readonly onDelete: () => Promise<void>;
  /** The row's other buttons. */
  readonly children: ReactNode;
}

export function RowActions({ ariaLabel, confirm, disabled, onDelete, children }: Props) {
  const [confirming, setConfirming] = useState(false);
  const cancel = () => setConfirming(false);
  return (
    <>
      {confirming ? (
        <Button look="small" onClick={cancel}>
          {t('Cancel')}
        </Button>
      ) : (
        children
      )}
      {confirming ? (
        <Button look="small danger" onClick={() => void onDelete().then(cancel)}>
          {confirm}
        </Button>
      ) : (
        <Button
          look="small"
          icon="trash"
          aria-label={ariaLabel}
          disabled={disabled}
          onClick={() => setConfirming(true)}
        />
      )}
    </>
  );
}
