// Renders one notice, with its icon, text and buttons.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { Button } from '../../components/button.tsx';
import { CloseButton } from '../../components/close-button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { withCommandKey } from '../../navigation/keys.ts';
import { closeNotice, type PageNotice, type NoticeButton } from '../../platform/notices.ts';

interface Props {
  /** Without a notice, only the live region is rendered, because it must exist before its first announcement. */
  readonly notice: PageNotice | undefined;
  /** Whether the text is an ARIA live region. */
  readonly isLive: boolean;
  /** Rendered after the buttons. */
  readonly children?: ReactNode;
}

export function NoticeView({ notice, isLive, children }: Props) {
  const { head, text = '', icon = 'info', tone, title, list = [], progress, undo } = notice ?? {};
  const close = (): void => {
    closeNotice(notice?.topic);
    notice?.onClose?.();
  };
  const undoButton = undo && { ...undo, icon: 'undo' as const, hint: withCommandKey('Z') };
  const buttons: NoticeButton[] = [...(undoButton ? [undoButton] : []), ...(notice?.buttons ?? [])];
  const canClose = notice !== undefined && !notice.cannotClose;
  return (
    <div className="notice" data-tone={tone}>
      <div className="notice-words">
        {notice !== undefined && <Icon name={icon} />}
        <p role={isLive ? 'status' : undefined} title={title}>
          {head !== undefined && <strong>{head}</strong>} <Ticked>{text}</Ticked>
        </p>
      </div>
      {progress !== undefined && <Progress {...progress} />}
      <div className="notice-buttons">
        {buttons.map(({ label, icon: buttonIcon, hint, shortcut, isMain, keepsNotice, run }) => (
          <Button
            key={label}
            look={isMain ? 'small' : 'plain small'}
            icon={buttonIcon}
            title={hint}
            onClick={() => {
              if (!keepsNotice && !notice?.cannotClose) close();
              run();
            }}
          >
            <span className="notice-label">{label}</span>
            {shortcut !== undefined && <kbd className="key">{shortcut}</kbd>}
          </Button>
        ))}
        {children}
        {canClose && <CloseButton closes={t('Close this notice')} onClose={close} />}
      </div>
      {list.length > 0 && (
        <ul className="notice-list" tabIndex={0}>
          {list.map((line) => (
            <li key={line}>
              <Ticked>{line}</Ticked>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** A progress bar. It stays outside the live region, because its numbers change too often to announce. */
const Progress = ({ done, of, label }: NonNullable<PageNotice['progress']>) => (
  <div className="notice-progress">
    <progress max={of || 1} value={of === 0 ? 1 : done} aria-label={label} />
    {t('{done} of {of}\u00a0s', { done: shortClock(done), of: shortClock(of) })}
  </div>
);
