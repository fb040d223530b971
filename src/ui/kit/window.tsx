// A dialog over the page.

import { Dialog } from 'radix-ui';
import type { ReactNode } from 'react';
import { Icon } from './icon.tsx';

interface WindowProps {
  readonly open: boolean;
  readonly onClose: () => void;
  readonly title: string;
  /** What it is about, below the title. */
  readonly about?: string;
  readonly className?: string;
  /** The name of its button in the corner; without one it has buttons of its own. */
  readonly closes?: string;
  readonly onOpenAutoFocus?: (event: Event) => void;
  readonly onCloseAutoFocus?: (event: Event) => void;
  readonly onEscapeKeyDown?: (event: KeyboardEvent) => void;
  readonly children: ReactNode;
}

export function Window(props: WindowProps) {
  const { open, onClose, title, about, className = '', closes, children, ...rest } = props;
  return (
    <Dialog.Root open={open} onOpenChange={(now) => !now && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="veil" />
        <Dialog.Content
          className={`dialog floating ${className}`}
          {...(about === undefined && { 'aria-describedby': undefined })}
          {...rest}
        >
          <Dialog.Title className="dialog-title">{title}</Dialog.Title>
          {about !== undefined && (
            <Dialog.Description className="dialog-text">{about}</Dialog.Description>
          )}
          {children}
          {closes !== undefined && (
            <Dialog.Close className="button button-bare dialog-close" aria-label={closes}>
              <Icon name="close" />
            </Dialog.Close>
          )}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
