// The Class links page, where a teacher builds a link that opens a lesson at a given question, with an optional note.

import { useMemo, useState } from 'react';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { forClass } from '../../../scenes/for-students.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { CopyField, Options, SelectField, TextField } from '../../components/fields.tsx';
import { teachersPageName } from '../../navigation/page-names.ts';
import { SplitPage, TeachBar } from '../bars/split-page.tsx';
import { sceneOptions, useKnownGroups } from '../../state/library/known-scenes.ts';
import { saveScene } from '../../actions/lesson/scene-file.ts';
import { openScene } from '../../actions/lesson/scene-player.ts';
import { sceneAddress } from '../../actions/lesson/scene-address.ts';
import { embedLesson } from '../../actions/lesson/share.ts';
import { SAY_MAX, type SceneAnchor } from '../../navigation/route.ts';
import { copy } from '../../platform/copy.ts';
import { linksLeadNowhere, usePublicAddress } from '../../platform/public-address.ts';
import { LinkAdvice } from '../../panels/share/link-advice.tsx';
import { useHandouts } from '../handouts/use-handouts.ts';

export function ClassLinks() {
  const groups = useKnownGroups();
  const [id, setId] = useState('');
  const scenes = groups.flatMap((group) => group.scenes);
  const chosen = scenes.find((scene) => scene.id === id) ?? scenes[0];
  const [question, setQuestion] = useState(0);
  const [note, setNote] = useState('');
  if (chosen === undefined) return null;
  const place: SceneAnchor = {
    ...(question > 0 && { question }),
    ...(note.trim() !== '' && { say: note.trim() }),
  };
  const choose = (next: string) => {
    setId(next);
    setQuestion(0);
  };
  return (
    <SplitPage
      bar={<TeachBar page="links" />}
      label={teachersPageName('links')}
      words={
        <>
          <h1 className="lesson-head">{t('Open a lesson at any question.')}</h1>
          <p className="lesson-say">
            {t(
              'Everybody who opens the link sees the same cluster, paused, with your sentence beside it.',
            )}
          </p>
        </>
      }
    >
      <div className="desk-sheet class-links">
        <SelectField
          className="desk-field"
          label={t('Lesson or challenge')}
          options={sceneOptions(groups)}
          value={chosen.id}
          onChange={choose}
        />
        <SelectField
          className="desk-field"
          label={t('Begins')}
          options={[[0, t('at the beginning')]]}
          value={question}
          onChange={(choice) => setQuestion(Number(choice))}
        >
          <Questions scene={chosen} />
        </SelectField>
        <TextField
          className="desk-field"
          label={t('Your sentence')}
          value={note}
          maxLength={SAY_MAX}
          placeholder={t('Discuss it with your neighbor for two minutes.')}
          onChange={setNote}
        />
        <LinkField scene={chosen} place={place} />
      </div>
    </SplitPage>
  );
}

function LinkField({ scene, place }: { scene: Scene; place: SceneAnchor }) {
  usePublicAddress();
  const [copied, setCopied] = useState<string | null>(null);
  const result = sceneAddress(scene, place);
  const address = result.ok ? result.address : '';
  const save = () => saveScene(forClass(scene));
  const copyLink = async () => {
    const link = { text: address, title: t('Class link'), link: { save } };
    setCopied((await copy({ ...link, feedback: 'caller-warns' })) ? address : null);
  };
  return (
    <>
      {!(result.ok && linksLeadNowhere()) && (
        <CopyField label={t('The link')} text={result.ok ? address : result.reason} />
      )}
      <div className="teach-line">
        {!linksLeadNowhere() && (
          <Button look="primary" icon="link" disabled={!result.ok} onClick={() => void copyLink()}>
            {t('Copy the link')}
          </Button>
        )}
        <Button disabled={!result.ok} onClick={() => embedLesson(scene, address)}>
          {t('Copy embed code')}
        </Button>
        <Button icon="play" onClick={() => openScene(scene, place)}>
          {t('Try it')}
        </Button>
        <span role="status">{copied === address && t('Copied.')}</span>
      </div>
      {result.ok && <LinkAdvice link={address} save={save} />}
    </>
  );
}

function Questions({ scene }: { scene: Scene }) {
  const result = useHandouts(useMemo(() => [scene], [scene]))[scene.id];
  const texts = result?.ok
    ? result.handout.questions.map(({ text }) => text)
    : scene.script.flatMap(({ ask }) =>
        ask === null ? [] : sceneText(scene, ask.question).replaceAll(/\{\{.*?\}\}/g, '…'),
      );
  return (
    <Options
      of={texts.map((text, i) => [
        i + 1,
        t('at question {number}: {text}', { number: i + 1, text }),
      ])}
    />
  );
}
