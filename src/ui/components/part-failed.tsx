// The error message shown in place of a part of the page that failed to load or render.

import type { ReactNode } from 'react';
import { NotLoaded } from '../../browser/protocol/downloads.ts';
import { t } from '../../language/translate.ts';
import { Button } from './button.tsx';

export interface PartSlot {
  /** The part's area in the screen's grid. */
  readonly area?: string;
  /** Whether the failed component sits in a toolbar, which has room only for the retry button. */
  readonly isSmall?: boolean;
  /** Closes the part, if it is an overlay such as a dialog or menu. */
  readonly onClose?: () => void;
  /** An extra button for an action that must stay available without the part. */
  readonly also?: ReactNode;
}

interface Props extends PartSlot {
  readonly error: unknown;
  readonly retry: () => void;
}

/** Opens a native `<dialog>`, which works even when the dialog library could not be downloaded. */
function showModal(dialog: HTMLDialogElement): () => void {
  dialog.showModal();
  return () => dialog.close();
}

export function PartFailed({ error, retry, area, isSmall, onClose, also }: Props): ReactNode {
  const isDownload = error instanceof NotLoaded;
  const text = isDownload
    ? t('This part of Loom could not be loaded.')
    : t('This part of Loom could not be shown.');
  const retryButton = (
    <Button icon="restart" hint={isSmall ? text : undefined} onClick={retry}>
      {t('Try again')}
    </Button>
  );
  if (isSmall) return retryButton;
  const message = (
    <div className="part-failed" role="alert" style={{ gridArea: area }}>
      <p>
        {text}
        {!isDownload && <small>{String(error)}</small>}
      </p>
      <div className="button-row page-actions">
        {retryButton}
        {also}
        {onClose && <Button onClick={onClose}>{t('Close')}</Button>}
      </div>
    </div>
  );
  if (onClose === undefined) return message;
  return (
    // The role is explicit because the page's key handlers look for the attribute.
    <dialog
      role="dialog"
      className="floating part-dialog"
      aria-label={text}
      ref={showModal}
      onCancel={onClose}
    >
      {message}
    </dialog>
  );
}
