// Components shared by both rule exercise screens: the exercise counter, the question and its answer, and the rule with
// its values filled in.

import { Fragment, type ReactNode } from 'react';
import type { Expression } from '../../../base/expression.ts';
import { isTrue } from '../../../base/expression-interpreter.ts';
import {
  evaluatePart,
  type Facts,
  type FactValue,
  type FlatRule,
} from '../../../base/flat-rule.ts';
import { builtInExercises } from '../../../exercises/catalog.ts';
import type { Exercise, ExercisePicture } from '../../../exercises/exercise.ts';
import { t } from '../../../language/translate.ts';
import { useOpenTask } from '../../state/lesson/task-store.ts';
import { useRuleWork, wasSolvedHere } from '../../state/library/rule-work.ts';

export function RuleCount({ exercise }: { exercise: Exercise }) {
  const works = useRuleWork();
  const isTask = useOpenTask() !== null;
  if (exercise.number === null || isTask)
    return <div className="lesson-count">{t('Your teacher’s exercise')}</div>;
  return (
    <div className="lesson-count">
      <span>
        {t('Rule {number} of {total}', {
          number: exercise.number,
          total: builtInExercises().length,
        })}
      </span>
      <span className="lesson-dots" aria-hidden="true">
        {builtInExercises().map(({ name }) => (
          <i key={name} data-done={wasSolvedHere(name, works)} data-now={name === exercise.name} />
        ))}
      </span>
    </div>
  );
}

export const Think = ({ children }: { children: string | null }) =>
  children !== null && (
    <div className="lesson-rule">
      <small>{t('Think about it')}</small>
      {children}
    </div>
  );

export const Tag = ({ name, value }: { name: string; value: FactValue | undefined }) => (
  <code className="rule-tag">
    {name} = {String(value ?? null)}
  </code>
);

/** Returns the labels for each kind of exercise picture: the question put to the rule, and the “yes” and “no” replies. */
const exchanges = (): Readonly<Record<ExercisePicture, readonly [string, string, string]>> => ({
  'two-logs': [t('Vote for me?'), t('Yes'), t('No')],
  ballot: [t('Vote for me?'), t('Yes'), t('No')],
  terms: [t('Follow me?'), t('Accept'), t('Refuse')],
  append: [t('Do they fit?'), t('Take'), t('Refuse')],
  copies: [t('I have it'), t('Commit (context: verb)'), t('Wait')],
  tail: [t('Entries'), t('Delete'), t('Keep')],
  acks: [t('You lead'), t('Answer (context: verb)'), t('Wait')],
  transactions: [t('Conflict?'), t('Abort'), t('Write (context: verb)')],
  lock: [t('Locked'), t('Stop (context: at a lock)'), t('Pass (context: a lock)')],
  'own-lock': [t('Commit?'), t('Commit (context: verb)'), t('Refuse')],
  facts: [t('Asks'), t('Yes'), t('No')],
});

interface ExchangeProps {
  readonly picture: ExercisePicture;
  /** The rule's result, or null while there is no valid rule. */
  readonly answer: boolean | null;
  readonly children: ReactNode;
}

/** Shows the question as a down arrow and the answer as an up arrow, with the rule between them. */
export function Exchange({ picture, answer: says, children }: ExchangeProps) {
  const [question, yes, no] = exchanges()[picture];
  const answer = says ? yes : no;
  return (
    <div className="rule-exchange">
      <span className="rule-arrow">{question}</span>
      <div className="rule-between">{children}</div>
      <span className="rule-arrow" data-up data-waits={says === null || undefined}>
        {says === null ? '?' : answer}
      </span>
    </div>
  );
}

type Token = { readonly fact: string } | { readonly sign: string };

const isJoin = (node: Expression): node is Expression & { type: 'binary' } =>
  node.type === 'binary' && (node.operator === '&&' || node.operator === '||');

const PRECEDENCE = ['??', '||', '&&', '== !=', '< <= > >=', '+ -', '* / %'].map((signs) =>
  signs.split(' '),
);

/** The tokens of a subexpression, parenthesized if its precedence is lower than `outerLevel`. */
function tokensOf(node: Expression, outerLevel = -1): Token[] {
  const wrapped = (level: number, tokens: Token[]): Token[] =>
    level < outerLevel ? [{ sign: '(' }, ...tokens, { sign: ')' }] : tokens;
  switch (node.type) {
    case 'name':
      return [{ fact: node.name }];
    case 'literal':
      return [{ sign: JSON.stringify(node.value) }];
    case 'unary':
      return [{ sign: node.operator }, ...tokensOf(node.operand, PRECEDENCE.length)];
    case 'binary': {
      const level = PRECEDENCE.findIndex((signs) => signs.includes(node.operator));
      const left = tokensOf(node.left, level);
      const right = tokensOf(node.right, level + 1);
      return wrapped(level, [...left, { sign: node.operator }, ...right]);
    }
    case 'choice':
      return wrapped(-1, [
        ...tokensOf(node.condition, 0),
        { sign: '?' },
        ...tokensOf(node.then),
        { sign: ':' },
        ...tokensOf(node.otherwise),
      ]);
    default:
      return [];
  }
}

interface Line {
  readonly join: string;
  readonly part: Expression;
  /** The parentheses of the groups that begin and end on this line. */
  readonly opens: string;
  readonly closes: string;
}

/** Splits an expression into one comparison per line. */
function linesOf(node: Expression, join = '', within = ''): Line[] {
  if (!isJoin(node)) return [{ join, part: node, opens: '', closes: '' }];
  const { operator, left, right } = node;
  const lines = [...linesOf(left, join, operator), ...linesOf(right, operator, operator)];
  if (within === '' || within === operator) return lines;
  return lines.map((line, i) => ({
    ...line,
    ...(i === 0 && { opens: `(${line.opens}` }),
    ...(i === lines.length - 1 && { closes: `${line.closes})` }),
  }));
}

/** A rule with one comparison and at most this many tokens is drawn in large type. */
const LARGE_TOKENS_MAX = 5;

export const YesOrNo = ({ answer }: { answer: boolean }): ReactNode => (
  <em>{answer ? t('yes') : t('no')}</em>
);

interface EvaluationProps {
  readonly rule: FlatRule;
  readonly facts: Facts;
  /** The sentence that says how the rule answered. */
  readonly verdict: ReactNode;
}

export function RuleEvaluation({ rule, facts, verdict }: EvaluationProps) {
  const valueText = (token: Token): string =>
    'sign' in token ? token.sign : String(facts[token.fact] ?? null);
  const lines = linesOf(rule.expression);
  const tokens = tokensOf(rule.expression);
  const renderToken = (token: Token, i: number) => (
    <Fragment key={i}>
      {'fact' in token ? <b className="rule-fact">{token.fact}</b> : token.sign}
      {'sign' in token && token.sign === '!' ? '' : ' '}
    </Fragment>
  );
  return (
    <div className="rule-answer">
      {lines.length === 1 && tokens.length <= LARGE_TOKENS_MAX ? (
        <div className="rule-large">
          {tokens.map((token, i) => (
            <span key={i} data-sign={'sign' in token || undefined}>
              <code>{renderToken(token, i)}</code>
              <strong>{valueText(token)}</strong>
            </span>
          ))}
        </div>
      ) : (
        <div
          className="rule-lines"
          role="group"
          aria-label={t('Your rule, part by part')}
          tabIndex={0}
        >
          {lines.map(({ join, part, opens, closes }, i) => {
            const holds = isTrue(evaluatePart(part, facts));
            return (
              <div key={i} data-holds={holds}>
                <code>
                  {{ '&&': t('and (context: logic)'), '||': t('or (context: logic)') }[join]}
                </code>
                <code>
                  {opens && `${opens} `}
                  {tokensOf(part).map(renderToken)}
                  {closes}
                </code>
                <code>
                  {tokensOf(part)
                    .map(valueText)
                    .join(' ')
                    .replaceAll(/([!(]) | (\))/g, '$1$2')}
                </code>
                <span>{String(holds)}</span>
              </div>
            );
          })}
        </div>
      )}
      <p>{verdict}</p>
    </div>
  );
}
