// Lets a student hand in a challenge attempt outside an assignment. Few need this, so the form opens from a small link.

import { useEffect, useState, useRef, type ReactNode } from 'react';
import { revisionOf } from '../../../grading/challenge-revision.ts';
import { handInQuery, writeHandIn } from '../../../grading/hand-in.ts';
import { readRecording } from '../../../lab/recording/recording-format.ts';
import type { Challenge, Scene } from '../../../scenes/scene-format.ts';
import { carryScene } from '../../../scenes/scene-link.ts';
import { t } from '../../../language/translate.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { TextField } from '../../components/fields.tsx';
import { saveHandIn } from '../../actions/save-hand-in.ts';
import { copy } from '../../platform/copy.ts';
import { addressOf, linksLeadNowhere } from '../../platform/public-address.ts';
import { useSession } from '../../state/cluster/live.ts';
import { isCustomScene } from '../../state/library/custom-scenes.ts';
import { useHintsRead } from './challenge-hints.tsx';
import { shownThread } from '../../actions/lesson/scene-threads.ts';

interface Props {
  readonly scene: Scene;
  readonly challenge: Challenge;
}

export function HandInLink(props: Props): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button look="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {t('Hand in this attempt')}
      </Button>
      {isOpen && <HandIn {...props} />}
    </>
  );
}

function HandIn({ scene, challenge }: Props) {
  const hints = useHintsRead(scene.id, challenge.hints);
  const session = useSession();
  const [name, setName] = useState('');
  const [status, setStatus] = useState<string | null>(null);
  const form = useRef<HTMLDivElement>(null);
  useEffect(() => {
    form.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const handedIn = { challenge: scene.id, revision: revisionOf(scene), by: name, hints };
  const copyLink = async () => {
    // Link to the lesson's present state rather than the moment on screen, which may be before the win.
    const link = await (shownThread()?.worker.session ?? session).link();
    if (!link.ok) return setStatus(link.reason);
    const customScene = isCustomScene(scene.id) ? carryScene(scene) : '';
    const address = addressOf(`${handInQuery(handedIn)}${link.fragment}${customScene}`);
    const copied = await copy({
      text: address,
      title: t('Link to hand in'),
      link: { save: () => void save() },
      feedback: 'caller',
    });
    return setStatus(
      copied ? t('Copied. The link has {count} characters.', { count: address.length }) : null,
    );
  };
  const save = async () => {
    const read = readRecording(await session.exportRecording());
    if (!read.ok) return setStatus(read.reason);
    const moment = { recording: read.recording, hash: read.hash ?? '', build: __BUILD_ID__ };
    const file = `${name.trim() || 'run'}-${scene.id}`.replace(/[^\p{L}\p{N}]+/gu, '-');
    return setStatus(saveHandIn(writeHandIn({ ...handedIn, moment }), file));
  };
  return (
    <div className="hand-in-form" ref={form}>
      <TextField
        className="result-name"
        label={t('Your name')}
        value={name}
        maxLength={60}
        autoComplete="name"
        onChange={setName}
      />
      {linksLeadNowhere() ? (
        <BigButton icon="download" onClick={() => void save()}>
          {t('Save a file to hand in')}
        </BigButton>
      ) : (
        <>
          <BigButton icon="link" onClick={() => void copyLink()}>
            {t('Copy the link to hand in')}
          </BigButton>
          <Button look="link" onClick={() => void save()}>
            {t('Save a file to hand in')}
          </Button>
        </>
      )}
      {status !== null && (
        <p className="result-said" role="status">
          {status}
        </p>
      )}
    </div>
  );
}
