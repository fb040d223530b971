// A run that a learner handed in, beside its picture: it was replayed, and the referee judged it again.

import { useEffect, useState } from 'react';
import { gradeAll } from '../../../browser/page/replays.ts';
import { noteWords, resultWords, type Grade } from '../../../grading/grade.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { clock, plural } from '../../../projections/state/format.ts';
import { Icon } from '../../kit/icon.tsx';
import { Goals } from '../learn/challenge-column.tsx';
import { CloseTools } from '../learn/close-tools.tsx';
import { revisionsOf, sceneNamed } from '../../player/known-scenes.ts';
import { keepScene } from '../../player/own-scenes.ts';
import { openScene } from '../../player/scene-player.ts';
import { reportFailure } from '../../session/viewer-store.ts';
import { useHandIns } from '../../player/hand-in-store.ts';

interface Props {
  readonly scene: Scene;
  readonly handIn: HandIn;
}

export function HandInColumn({ scene, handIn }: Props) {
  const grade = useGrade(scene, handIn);
  const { challenge } = scene;
  const note = grade === null ? '' : noteWords(grade);
  if (challenge === null) return null;
  const own = handIn.moment.recording.commands.slice(commandsOfScript(scene));
  return (
    <section className="lesson challenge" aria-label={`Handed in: ${scene.title}`}>
      <p className="lesson-premise">{handIn.by === '' ? 'No name' : handIn.by}</p>
      <h2 className="lesson-head">{grade === null ? 'Replaying the run.' : headOf(grade)}</h2>
      <Goals goals={challenge.goals} met={grade?.goals ?? []} />
      {note !== '' && <p className="lesson-say">{note}</p>}
      {!sceneNamed(scene.id).ok && (
        <p className="lesson-rule">
          The challenge came with this link. To grade the run against your own file, add both to
          Hand-ins.
        </p>
      )}
      {grade !== null && (
        <dl className="result">
          {grade.rule !== null && (
            <>
              <dt>Rule off</dt>
              <dd>{grade.rule}</dd>
            </>
          )}
          <dt>Actions</dt>
          <dd>
            {grade.actions}
            {challenge.budget.actions !== null && ` of ${challenge.budget.actions}`}
          </dd>
          {grade.hints !== null && (
            <>
              <dt>Hints</dt>
              <dd>
                {grade.hints} of {challenge.hints.length}
              </dd>
            </>
          )}
        </dl>
      )}
      <ol className="handed-lines" aria-label={plural(own.length, 'command')}>
        {own.map(({ at, command }, i) => (
          <li key={i}>
            <span>{clock(at)}</span> <code>{printCommand(command)}</code>
          </li>
        ))}
      </ol>
      <button type="button" className="big-button" onClick={() => openScene(keepScene(scene))}>
        <Icon name="play" />
        <strong>Try it yourself</strong>
      </button>
      <p className="lesson-foot">Loom has replayed this run and judged it again.</p>
      <CloseTools />
    </section>
  );
}

const headOf = (grade: Grade): string => `${resultWords(grade)}.`;

const commandsOfScript = ({ steer, script }: Scene): number =>
  [...steer, ...script.flatMap((step) => step.do)].length;

/** From the table, or judged now. */
function useGrade(scene: Scene, handIn: HandIn): Grade | null {
  const known = useHandIns(({ runs }) =>
    runs.find(({ found }) => found.ok && found.handIn === handIn),
  );
  const [grade, setGrade] = useState<Grade | null>(null);
  const isKnown = known !== undefined;
  useEffect(() => {
    if (isKnown) return undefined;
    const stop = new AbortController();
    const told = (_: number, judged: Grade) => setGrade(judged);
    const found = { ok: true, handIn, by: handIn.by } as const;
    gradeAll([found], revisionsOf(scene), { told, signal: stop.signal }).catch(reportFailure);
    return () => stop.abort();
  }, [isKnown, scene, handIn]);
  return known?.grade ?? grade;
}
