// The Share button beside a lesson, and the dialog that offers the recording if the history is too long for a link.

import { t } from '../../../language/translate.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { offerFile } from '../../actions/say-done.ts';
import { Button } from '../../components/button.tsx';
import { Window } from '../../components/window.tsx';
import {
  RECORDING_FILE,
  share,
  useTooLong,
  type TooLongProps,
} from '../../actions/lesson/share.ts';
import { useSession } from '../../state/cluster/live.ts';

export function ShareButton() {
  const session = useSession();
  const { phone } = useScreenKind();
  return (
    <Button
      look={phone ? 'bare' : 'plain'}
      icon="upload"
      hint={t('Copy a link to the moment on the screen')}
      shortcut="C"
      aria-label={t('Copy a link to this moment')}
      onClick={() => void share(session)}
    >
      {!phone && t('Share')}
    </Button>
  );
}

const close = () => useTooLong.setState({ tooLong: null });

export function ShareDialog() {
  const { tooLong } = useTooLong();
  return (
    <Window
      className="dialog-narrow"
      title={t('Too long for a link')}
      closes={t('Close')}
      open={tooLong !== null}
      onClose={close}
    >
      {tooLong !== null && <TooLong {...tooLong} />}
    </Window>
  );
}

function TooLong({ reason, recording }: TooLongProps) {
  const save = () => {
    offerFile(recording, RECORDING_FILE);
    close();
  };
  return (
    <>
      <p className="dialog-text">{reason}</p>
      <div className="dialog-actions">
        <Button look="primary" icon="download" onClick={save}>
          {t('Save the recording')}
        </Button>
      </div>
    </>
  );
}
