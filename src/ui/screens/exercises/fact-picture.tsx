// Renders an interactive picture of an exercise's inputs (facts), with the answer that the student's rule gives for them.

import { evaluateRule, type Facts } from '../../../base/flat-rule.ts';
import { distanceBetween, canOccur, smallCases } from '../../../exercises/cases.ts';
import type { Exercise, ExercisePicture } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';
import { sentence } from '../../components/sentence.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { Ballot, Quorum, TwoTerms } from './count-pictures.tsx';
import { Card, FactControl, type FactPictureProps } from './fact-controls.tsx';
import { TwoLogs } from './log-picture.tsx';
import { Exchange, RuleEvaluation, YesOrNo } from './rule-parts.tsx';
import { fitToTimeLine, Timestamps } from './time-picture.tsx';
import type { ExerciseAttempt } from './use-attempt.ts';

type Kind = 'logs' | 'voters' | 'times' | 'ballot' | 'terms' | 'facts';

const KINDS: Readonly<Record<ExercisePicture, Kind>> = {
  'two-logs': 'logs',
  append: 'logs',
  tail: 'logs',
  copies: 'voters',
  acks: 'voters',
  transactions: 'times',
  lock: 'times',
  'own-lock': 'times',
  ballot: 'ballot',
  terms: 'terms',
  facts: 'facts',
};

const captions = (): Readonly<Record<Kind, readonly [head: string, instruction: string]>> => ({
  logs: [t('Try it on two logs.'), t('Drag the end of a log. Click an entry to change its term.')],
  voters: [t('Try it on a few voters.'), t('Click a voter, or change a number.')],
  times: [t('Try it on a few timestamps.'), t('Drag a marker along the line.')],
  ballot: [t('Try it on one request.'), t('Click who asks, and who has your vote.')],
  terms: [t('Try it on two terms.'), t('Click a term in each row.')],
  facts: [t('Try it on a few facts.'), t('Change any of them.')],
});

/** Applies the changes to the facts. If the result is impossible, the other facts are adjusted as little as possible. */
function reconcile(exercise: Exercise, facts: Facts, changed: Facts): Facts {
  const merged = { ...facts, ...changed };
  if (canOccur(exercise, merged)) return merged;
  const distance = (other: Facts): number => distanceBetween(exercise, other, merged);
  const candidates = smallCases(exercise).filter((other) =>
    Object.keys(changed).every((name) => other[name] === changed[name]),
  );
  return candidates.toSorted((a, b) => distance(a) - distance(b))[0] ?? facts;
}

export function FactPicture({ attempt }: { attempt: ExerciseAttempt }) {
  const { exercise, compiled, work } = attempt;
  const { picture } = exercise;
  const { phone } = useScreenKind();
  const facts = KINDS[picture] === 'times' ? fitToTimeLine(attempt.facts) : attempt.facts;
  const answer = compiled.ok ? evaluateRule(compiled.rule, facts) : null;
  const [head, instruction] = captions()[KINDS[picture]];
  const set = (changed: Facts): void => attempt.change(reconcile(exercise, facts, changed));
  return (
    <section className="rule-picture" aria-label={t('The facts')}>
      <p className="rule-caption">
        <strong>{head}</strong>{' '}
        <span>
          {phone && KINDS[picture] === 'logs' ? t('Tap an entry to change its term.') : instruction}
        </span>
      </p>
      <Drawing exercise={exercise} facts={facts} set={set}>
        <Exchange picture={picture} answer={answer}>
          <div role="status">
            {compiled.ok && answer !== null ? (
              <RuleEvaluation
                rule={compiled.rule}
                facts={facts}
                verdict={sentence('Your rule says {answer}.', {
                  answer: <YesOrNo answer={answer} />,
                })}
              />
            ) : (
              <p className="rule-silent">
                {work.text.trim() === ''
                  ? t('Write a rule, and its answer appears here.')
                  : t('Your rule has no answer until it is complete.')}
              </p>
            )}
          </div>
        </Exchange>
      </Drawing>
    </section>
  );
}

function Drawing(props: FactPictureProps) {
  const { picture } = props.exercise;
  switch (picture) {
    case 'two-logs':
    case 'append':
    case 'tail':
      return <TwoLogs picture={picture} {...props} />;
    case 'ballot':
      return <Ballot {...props} />;
    case 'terms':
      return <TwoTerms {...props} />;
    case 'copies':
    case 'acks':
      return <Quorum picture={picture} {...props} />;
    case 'transactions':
    case 'lock':
    case 'own-lock':
      return <Timestamps picture={picture} {...props} />;
    case 'facts':
      return <PlainFacts {...props} />;
  }
}

const PlainFacts = ({ exercise, facts, set, children }: FactPictureProps) => (
  <>
    <Card name={t('Facts')} note={t('of one decision')}>
      {exercise.facts.map((fact) => (
        <div key={fact.name} className="rule-controls">
          <FactControl fact={fact} facts={facts} set={set} />
          <span>{fact.about}</span>
        </div>
      ))}
    </Card>
    {children}
    <Card name={t('You')} note={t('decide')}>
      <p className="rule-controls">
        {t('{prompt} your rule is true for these facts.', { prompt: exercise.prompt })}
      </p>
    </Card>
  </>
);
