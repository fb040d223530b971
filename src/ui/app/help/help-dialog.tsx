// Renders the Help dialog, which shows the manual. The pages and the Markdown library are loaded lazily.

import type { KeyboardEventHandler, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { lazily } from '../../components/lazy-component.ts';
import { Modal } from '../../components/modal.tsx';
import { closeLayer } from '../../navigation/navigate.ts';
import { useReader } from './reader-store.ts';
import { Loading } from '../../components/loading.tsx';

const Manual = lazily(() => import('./manual.tsx'), 'Manual');

function close(): void {
  useReader.setState({ query: '', earlyQuery: null, contentsOpen: false });
  closeLayer('help');
}

/** Makes Esc clear an active search instead of closing Help. */
function endSearch(event: KeyboardEvent): void {
  if (useReader.getState().query === '') return;
  event.preventDefault();
  useReader.setState({ query: '' });
}

const beginSearch: KeyboardEventHandler = (event) => {
  if (event.key !== '/' || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  const field = document.getElementById('manual-search');
  if (field === null) useReader.setState({ earlyQuery: '' });
  else field.focus();
};

/** If the user presses the slash key, a simple input collects the query until the real search has loaded. */
function WhileLoading(): ReactNode {
  const earlyQuery = useReader((reader) => reader.earlyQuery);
  return (
    <div className="help-manual">
      <p className="dialog-text">{t('Loading the manual …')}</p>
      {earlyQuery !== null && (
        <input
          id="manual-search"
          className="input help-search"
          aria-label={t('Search the manual')}
          autoComplete="off"
          autoFocus
          maxLength={200}
          value={earlyQuery}
          onChange={({ target }) => useReader.setState({ earlyQuery: target.value })}
        />
      )}
    </div>
  );
}

export function HelpDialog() {
  return (
    <Modal
      title={t('Help')}
      className="help"
      closes={t('Close help')}
      onClose={close}
      onKeyDown={beginSearch}
      onEscapeKeyDown={endSearch}
    >
      <Loading whileLoading={<WhileLoading />}>
        <Manual />
      </Loading>
    </Modal>
  );
}
