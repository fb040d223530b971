// A modal dialog, built on Radix.

import { Dialog } from 'radix-ui';
import { useRef, type KeyboardEventHandler, type ReactNode } from 'react';
import { t } from '../../language/translate.ts';
import { Icon } from './icon.tsx';
import { Loading } from './loading.tsx';

interface ModalProps {
  readonly open?: boolean;
  readonly onClose: () => void;
  readonly title: string;
  /** The description shown below the title. */
  readonly about?: string;
  readonly className?: string;
  /** The accessible name of the close button. Null omits the button, for a dialog that has its own. */
  readonly closes?: string | null;
  readonly onOpenAutoFocus?: (event: Event) => void;
  readonly onCloseAutoFocus?: (event: Event) => void;
  readonly onEscapeKeyDown?: (event: KeyboardEvent) => void;
  readonly onKeyDown?: KeyboardEventHandler;
  readonly children: ReactNode;
}

export function Modal(props: ModalProps) {
  const {
    open = true,
    onClose,
    title,
    about,
    className = '',
    closes = t('Close'),
    children,
    ...rest
  } = props;
  // Radix returns focus only to its own trigger component, which these dialogs do not use.
  const opener = useRef<Element | null>(null);
  const saveOpener = (event: Event): void => {
    opener.current = document.activeElement;
    rest.onOpenAutoFocus?.(event);
  };
  const returnFocus = (event: Event): void => {
    rest.onCloseAutoFocus?.(event);
    if (document.activeElement === document.body && opener.current instanceof HTMLElement)
      opener.current.focus();
  };
  return (
    <Dialog.Root open={open} onOpenChange={(isOpen) => !isOpen && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="veil" />
        <Dialog.Content
          className={`dialog floating ${className}`}
          {...(about === undefined && { 'aria-describedby': undefined })}
          {...rest}
          onOpenAutoFocus={saveOpener}
          onCloseAutoFocus={returnFocus}
        >
          <Dialog.Title className="dialog-title">{title}</Dialog.Title>
          {about !== undefined && (
            <Dialog.Description className="dialog-text">{about}</Dialog.Description>
          )}
          <Loading withScreen>{children}</Loading>
          {closes !== null && (
            <Dialog.Close className="button button-bare dialog-close" aria-label={closes}>
              <Icon name="close" />
            </Dialog.Close>
          )}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
