// Help: the manual in a dialog. Its pages and the Markdown library load later than this frame.

import { Suspense } from 'react';
import { t } from '../../../language/translate.ts';
import { later } from '../../components/later.ts';
import { Window } from '../../components/window.tsx';
import { closeLayer, useRoute } from '../../navigation/navigate.ts';
import { useReader } from './reader-store.ts';

const Manual = later(() => import('./manual.tsx'), 'Manual');

function close(): void {
  useReader.setState({ query: '', contentsOpen: false });
  closeLayer('help');
}

/** Esc ends a search before it closes Help. */
function endSearch(event: KeyboardEvent): void {
  if (useReader.getState().query === '') return;
  event.preventDefault();
  useReader.setState({ query: '' });
}

export function HelpDialog() {
  const open = useRoute(({ help }) => help !== undefined);
  return (
    <Window
      title={t('Help')}
      className="help"
      closes={t('Close help')}
      open={open}
      onClose={close}
      onEscapeKeyDown={endSearch}
    >
      <Suspense fallback={<p className="dialog-text">{t('Loading the manual …')}</p>}>
        <Manual />
      </Suspense>
    </Window>
  );
}
