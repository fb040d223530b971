// The Handouts page, which prints a lesson's questions with either blanks or the answers. Each lesson is run first, so
// the handout matches what the cluster does.

import { useMemo, useState } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { HandoutQuestion } from '../../../scenes/handout.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox, SelectField } from '../../components/fields.tsx';
import { teachersPageName } from '../../navigation/page-names.ts';
import { SplitPage, TeachBar } from '../bars/split-page.tsx';
import { listedTitle, useKnownGroups } from '../../state/library/known-scenes.ts';
import { isCustomScene } from '../../state/library/custom-scenes.ts';
import { printPage } from '../../platform/embedding.ts';
import { addressOf, linksLeadNowhere, usePublicAddress } from '../../platform/public-address.ts';
import { LinkAdvice } from '../../panels/share/link-advice.tsx';
import { resolveView } from '../../../projections/pictures/views/names.ts';
import { Loading } from '../../components/loading.tsx';
import { ClusterText } from '../../views/cluster/cluster-text.tsx';
import { VIEW_PARTS } from '../../views/view-components.tsx';
import { useHandouts, type HandoutResult } from './use-handouts.ts';

export function Handouts() {
  usePublicAddress();
  const known = useKnownGroups();
  const groups = useMemo(
    () =>
      known.map(({ title, scenes }) => ({
        title,
        scenes: scenes.filter(({ challenge }) => challenge === null),
      })),
    [known],
  );
  /** A lesson's id, or the title of a group. */
  const [chosen, setChosen] = useState(groups[0]?.scenes[0]?.id ?? '');
  const [answers, setAnswers] = useState(false);
  const [onePerPage, setOnePerPage] = useState(false);
  const scenes = useMemo(
    () =>
      groups.find(({ title }) => title === chosen)?.scenes ??
      groups.flatMap((group) => group.scenes).filter(({ id }) => id === chosen),
    [groups, chosen],
  );
  const results = useHandouts(scenes);
  const isReady = scenes.every(({ id }) => results[id] !== undefined);
  return (
    <SplitPage
      bar={<TeachBar page="handouts" />}
      label={teachersPageName('handouts')}
      words={
        <>
          <SelectField
            className="desk-field"
            label={t('Lesson')}
            options={groups
              .filter((group) => group.scenes.length > 0)
              .map(({ title, scenes }) => ({
                heading: title,
                options: [
                  ...scenes.map((scene) => [scene.id, listedTitle(scene)] as const),
                  [title, t('All of “{group}”', { group: title })],
                ],
              }))}
            value={chosen}
            onChange={setChosen}
          />
          <Checkbox checked={answers} onChange={setAnswers}>
            {' '}
            {t('With answers')}
          </Checkbox>
          <Checkbox checked={onePerPage} onChange={setOnePerPage}>
            {' '}
            {t('One question per page')}
          </Checkbox>
          <Button look="primary" icon="print" disabled={!isReady} onClick={printPage}>
            {t('Print')}
          </Button>
          <LinkAdvice link={addressOf('')} />
        </>
      }
    >
      <div
        className="desk-sheet handouts"
        tabIndex={0}
        role="group"
        aria-label={teachersPageName('handouts')}
      >
        {scenes.map((scene) => (
          <PrintedHandout
            key={scene.id}
            scene={scene}
            result={results[scene.id]}
            answers={answers}
            onePerPage={onePerPage}
          />
        ))}
      </div>
    </SplitPage>
  );
}

interface PrintedHandoutProps {
  readonly scene: Scene;
  readonly result: HandoutResult | undefined;
  readonly answers: boolean;
  readonly onePerPage: boolean;
}

function PrintedHandout({ scene, result, answers, onePerPage }: PrintedHandoutProps) {
  return (
    <article className="paper" aria-label={sceneTitle(scene)} data-apart={onePerPage}>
      <header>
        <h1>{sceneTitle(scene)}</h1>
        <p>{answers ? t('Answers (context: to questions)') : t('Name:')}</p>
      </header>
      {result === undefined && <p role="status">{t('Playing the lesson.')}</p>}
      {result?.ok === false && <p role="alert">{result.reason}</p>}
      {result?.ok === true && (
        <>
          {!answers && result.handout.questions.length > 1 && (
            <p>
              <i>{t('Answer each question before you read on.')}</i>
            </p>
          )}
          {result.handout.questions.map((question, i) => (
            <Question
              key={question.text}
              number={i + 1}
              question={question}
              scene={scene}
              answers={answers}
            />
          ))}
          {(answers || result.handout.questions.length === 0) && (
            <p>{paragraph(result.handout.end)}</p>
          )}
        </>
      )}
      <footer>
        {isCustomScene(scene.id) || linksLeadNowhere()
          ? t('Play this lesson in Loom: your teacher has the link or the file.')
          : t('Play this lesson in Loom: {address}', { address: addressOf(`?scene=${scene.id}`) })}
      </footer>
    </article>
  );
}

interface QuestionProps {
  readonly number: number;
  readonly question: HandoutQuestion;
  readonly scene: Scene;
  readonly answers: boolean;
}

function Question({ number, question, scene, answers }: QuestionProps) {
  const { narration, text, options, answer, rule } = question;
  const { Text = ClusterText } = VIEW_PARTS[resolveView(question.picture).view];
  return (
    <section>
      {narration.length > 0 && <p>{paragraph(narration)}</p>}
      <Loading>
        <Text question={question} scene={scene} />
      </Loading>
      <h2>
        {number}. {text}
      </h2>
      <ul className="paper-options">
        {options.map((option) => (
          <li key={option.text} data-right={(answers && option.right) || undefined}>
            {option.text}
            {option.note !== null && ` (${option.note})`}
            {answers && option.right && <span className="unseen">{t(', right')}</span>}
          </li>
        ))}
      </ul>
      {answers ? (
        <p>
          {answer} {rule !== null && <strong>{rule}</strong>}
        </p>
      ) : (
        <p className="paper-room">{t('Why?')}</p>
      )}
    </section>
  );
}
