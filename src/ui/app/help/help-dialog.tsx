// Help: the manual in a dialog. Its pages and the Markdown library load later than this frame.

import { t } from '../../../language/translate.ts';
import { later } from '../../components/later.ts';
import { Window } from '../../components/window.tsx';
import { closeLayer } from '../../navigation/navigate.ts';
import { useReader } from './reader-store.ts';
import { Loading } from '../../components/loading.tsx';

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
  return (
    <Window
      title={t('Help')}
      className="help"
      closes={t('Close help')}
      open
      onClose={close}
      onEscapeKeyDown={endSearch}
    >
      <Loading whileLoading={<p className="dialog-text">{t('Loading the manual …')}</p>}>
        <Manual />
      </Loading>
    </Window>
  );
}
