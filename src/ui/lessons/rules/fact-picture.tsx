// The picture of an exercise's facts, with what the learner's rule says to them.

import { ruleSays, type Facts } from '../../../base/flat-rule.ts';
import { canOccur, smallCases } from '../../../exercises/cases.ts';
import type { Exercise, Picture } from '../../../exercises/exercise.ts';
import { useScreenKind } from '../../kit/use-size.ts';
import { Ballot, Quorum, TwoTerms } from './count-pictures.tsx';
import { Card, FactControl, type PictureProps } from './fact-controls.tsx';
import { TwoLogs } from './log-picture.tsx';
import { Exchange, RuleSays } from './rule-parts.tsx';
import { onTheLine, Timestamps } from './time-picture.tsx';
import type { Attempt } from './use-attempt.ts';

const LOGS = [
  'Try it on two logs.',
  'Drag the end of a log. Click an entry to change its term.',
] as const;
const VOTERS = ['Try it on a few voters.', 'Click a voter, or change a number.'] as const;
const TIMES = ['Try it on a few timestamps.', 'Drag a marker along the line.'] as const;

const CAPTIONS: Readonly<Record<Picture, readonly [string, string]>> = {
  'two-logs': LOGS,
  append: LOGS,
  tail: LOGS,
  copies: VOTERS,
  acks: VOTERS,
  transactions: TIMES,
  lock: TIMES,
  'own-lock': TIMES,
  ballot: ['Try it on one request.', 'Click who asks, and who has your vote.'],
  terms: ['Try it on two terms.', 'Click a term in each row.'],
  facts: ['Try it on a few facts.', 'Change any of them.'],
};

/** The facts with these changes. If they cannot occur together, the others give way as little as they can. */
function settled(exercise: Exercise, facts: Facts, changed: Facts): Facts {
  const wanted = { ...facts, ...changed };
  if (canOccur(exercise, wanted)) return wanted;
  const distance = (other: Facts): number =>
    exercise.facts.reduce((sum, { name }) => {
      const a = wanted[name];
      const b = other[name];
      return sum + (typeof a === 'number' && typeof b === 'number' ? Math.abs(a - b) : +(a !== b));
    }, 0);
  const fitting = smallCases(exercise).filter((other) =>
    Object.keys(changed).every((name) => other[name] === changed[name]),
  );
  return fitting.toSorted((a, b) => distance(a) - distance(b))[0] ?? facts;
}

export function FactPicture({ attempt }: { attempt: Attempt }) {
  const { exercise, compiled, work } = attempt;
  const { picture } = exercise;
  const { phone } = useScreenKind();
  const facts = CAPTIONS[picture] === TIMES ? onTheLine(attempt.facts) : attempt.facts;
  const says = compiled.ok ? ruleSays(compiled.rule, facts) : null;
  const [head, how] = CAPTIONS[picture];
  const set = (changed: Facts): void => attempt.change(settled(exercise, facts, changed));
  return (
    <section className="rule-picture" aria-label="The facts">
      <p className="rule-caption">
        <strong>{head}</strong>{' '}
        <span>
          {phone && CAPTIONS[picture] === LOGS ? 'Tap an entry to change its term.' : how}
        </span>
      </p>
      <Drawing exercise={exercise} facts={facts} set={set}>
        <Exchange picture={picture} says={says}>
          <div role="status">
            {compiled.ok && says !== null ? (
              <RuleSays rule={compiled.rule} facts={facts} says={says} lead="Your rule says" />
            ) : (
              <p className="rule-silent">
                {work.text.trim() === ''
                  ? 'Write a rule, and its answer appears here.'
                  : 'Your rule has no answer until it is complete.'}
              </p>
            )}
          </div>
        </Exchange>
      </Drawing>
    </section>
  );
}

function Drawing(props: PictureProps) {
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

const PlainFacts = ({ exercise, facts, set, children }: PictureProps) => (
  <>
    <Card name="Facts" note="of one decision" theirs>
      {exercise.facts.map((fact) => (
        <div key={fact.name} className="rule-controls">
          <FactControl fact={fact} facts={facts} set={set} />
          <span>{fact.about}</span>
        </div>
      ))}
    </Card>
    {children}
    <Card name="You" note="decide">
      <p className="rule-controls">{exercise.prompt} your rule is true for these facts.</p>
    </Card>
  </>
);
