// Handouts: a lesson's questions to print, with room for answers or the answers themselves. Each lesson is played for it, so
// paper says what the cluster does.

import { useMemo, useState } from 'react';
import type { HandoutQuestion } from '../../../scenes/handout.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { Button } from '../../kit/button.tsx';
import { TeachBar } from '../learn/teach-bar.tsx';
import { useKnownGroups } from '../../player/known-scenes.ts';
import { isOwn } from '../../player/own-scenes.ts';
import { printPage } from '../../platform/embedding.ts';
import { addressOf } from '../../actions/page-link.ts';
import { usePublicAddress } from '../../platform/public-address.ts';
import { LinkAdvice } from '../../controls/link-advice.tsx';
import { HandoutPicture } from './handout-picture.tsx';
import { useHandouts, type Made } from './use-handouts.ts';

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
  const [apart, setApart] = useState(false);
  const scenes = useMemo(
    () =>
      groups.find(({ title }) => title === chosen)?.scenes ??
      groups.flatMap((group) => group.scenes).filter(({ id }) => id === chosen),
    [groups, chosen],
  );
  const made = useHandouts(scenes);
  const ready = scenes.every(({ id }) => made[id] !== undefined);
  return (
    <div className="teach-page handouts">
      <TeachBar page="handouts" />
      <main className="teach">
        <div className="teach-line handout-choice">
          <label>
            Lesson{' '}
            <select
              className="input"
              value={chosen}
              onChange={({ target }) => setChosen(target.value)}
            >
              {groups
                .filter((group) => group.scenes.length > 0)
                .map((group) => (
                  <optgroup key={group.title} label={group.title}>
                    {group.scenes.map(({ id, title }) => (
                      <option key={id} value={id}>
                        {title}
                      </option>
                    ))}
                    <option value={group.title}>All of “{group.title}”</option>
                  </optgroup>
                ))}
            </select>
          </label>
          <label>
            <input
              type="checkbox"
              checked={answers}
              onChange={({ target }) => setAnswers(target.checked)}
            />{' '}
            With answers
          </label>
          <label>
            <input
              type="checkbox"
              checked={apart}
              onChange={({ target }) => setApart(target.checked)}
            />{' '}
            One question per page
          </label>
          <Button look="primary" icon="print" disabled={!ready} onClick={printPage}>
            Print
          </Button>
        </div>
        <LinkAdvice link={addressOf('')} />
        {scenes.map((scene) => (
          <Sheet
            key={scene.id}
            scene={scene}
            made={made[scene.id]}
            answers={answers}
            apart={apart}
          />
        ))}
      </main>
    </div>
  );
}

interface SheetProps {
  readonly scene: Scene;
  readonly made: Made | undefined;
  readonly answers: boolean;
  /** Each question has a page of its own. */
  readonly apart: boolean;
}

function Sheet({ scene, made, answers, apart }: SheetProps) {
  return (
    <article className="paper" aria-label={scene.title} data-apart={apart}>
      <header>
        <h1>{scene.title}</h1>
        <p>{answers ? 'Answers' : 'Name:'}</p>
      </header>
      {made === undefined && <p role="status">Playing the lesson.</p>}
      {made?.ok === false && <p role="alert">{made.reason}</p>}
      {made?.ok === true && (
        <>
          {!answers && made.handout.questions.length > 1 && (
            <p>
              <i>Answer each question before you read on.</i>
            </p>
          )}
          {made.handout.questions.map((question, i) => (
            <Question
              key={question.text}
              number={i + 1}
              question={question}
              scene={scene}
              answers={answers}
            />
          ))}
          {(answers || made.handout.questions.length === 0) && <p>{made.handout.end.join(' ')}</p>}
        </>
      )}
      <footer>
        {isOwn(scene.id)
          ? 'Play this lesson in Loom: your teacher has the link.'
          : `Play this lesson in Loom: ${addressOf(`?scene=${scene.id}`)}`}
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
  return (
    <section>
      {narration.length > 0 && <p>{narration.join(' ')}</p>}
      <HandoutPicture question={question} scene={scene} />
      <h2>
        {number}. {text}
      </h2>
      <ul className="paper-options">
        {options.map((option) => (
          <li key={option.text} data-right={(answers && option.right) || undefined}>
            {option.text}
            {option.note !== null && ` (${option.note})`}
            {answers && option.right && <span className="unseen">, right</span>}
          </li>
        ))}
      </ul>
      {answers ? (
        <p>
          {answer} {rule !== null && <strong>{rule}</strong>}
        </p>
      ) : (
        <p className="paper-room">Why?</p>
      )}
    </section>
  );
}
