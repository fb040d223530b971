// Shows the three stages of testing a student's rule: a case table, prepared scenarios, and storms (random faults).

import { useMemo, useState } from 'react';
import { caseTable, cellOf, hasKinds, smallCases } from '../../../exercises/cases.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import { scenariosOf, STORMS } from '../../../exercises/scenarios.ts';
import { tally, type RuleTestOutcome, type RefereeProgress } from '../../../exercises/verdict.ts';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { sentence } from '../../components/sentence.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import type { ExerciseAttempt, RuleTest } from './use-attempt.ts';

const outcomeWords = (): Readonly<Record<RuleTestOutcome, string>> => ({
  waiting: t('not run yet'),
  passed: t('passed'),
  failed: t('failed'),
  skipped: t('skipped'),
});

const stageWords = (): Readonly<Record<RefereeProgress['stage'], string>> => ({
  cases: t('Comparing the cases…'),
  scenarios: t('Playing the scenarios…'),
  storms: t('Running the storms…'),
  shrinking: t('Found harm. Shortening the reproduction…'),
  done: t('Drawing the reproduction…'),
});

function statusOf(test: RuleTest): string {
  switch (test.type) {
    case 'none':
      return t('Not tested yet');
    case 'canceled':
      return t('You stopped the test');
    case 'crashed':
      return t('The test stopped with an error: {reason} Your rule is kept.', {
        reason: test.reason,
      });
    case 'running':
      return test.progress === null ? t('Starting…') : stageWords()[test.progress.stage];
    case 'done':
      return test.verdict.label;
  }
}

function progressOf(test: RuleTest): RefereeProgress | null {
  if (test.type === 'done') return test.verdict.progress;
  return test.type === 'running' ? test.progress : null;
}

function casesSummary(exercise: Exercise, progress: RefereeProgress | null): string {
  if (progress === null) {
    const count = smallCases(exercise).length;
    return t('Your rule is tried on {count, plural, one {# small case} other {# small cases}}.', {
      count,
    });
  }
  const { differing, total } = progress.cases;
  return t(
    'Your rule differs from {source} in {differing} of {count, plural, one {# small case} other {# small cases}}.',
    { source: exercise.source, differing, count: total },
  );
}

export function RefereePanel({ attempt }: { attempt: ExerciseAttempt }) {
  const { exercise, test } = attempt;
  const { lowPanel, phone } = useScreenKind();
  const [chosen, setChosen] = useState<boolean | null>(null);
  const isCollapsible = lowPanel && !phone;
  const isOpen = !isCollapsible || (chosen ?? (test.type === 'running' || test.type === 'done'));
  const progress = progressOf(test);
  const scenarios =
    progress?.scenes ??
    scenariosOf(exercise).map(({ title }) => ({ title, outcome: 'waiting' as const }));
  const storms = progress?.storms ?? Array.from({ length: STORMS }, () => 'waiting' as const);
  const passed = storms.filter((outcome) => outcome === 'passed').length;
  return (
    <section className="rule-below rule-referee" aria-label={t('The referee')}>
      <header>
        <h2>{sentence('<strong>The referee</strong> tests your rule in three stages.')}</h2>
        <span role="status">{statusOf(test)}</span>
        {isCollapsible && (
          <Button look="link" aria-expanded={isOpen} onClick={() => setChosen(!isOpen)}>
            {isOpen ? t('Hide the stages') : t('Show the stages')}
          </Button>
        )}
      </header>
      {isOpen && (
        <div className="rule-stages">
          <div>
            <h3 data-number="1">{t('Cases')}</h3>
            {hasKinds(exercise) ? (
              <>
                <p>{exercise.table.caption}</p>
                <Cases attempt={attempt} />
              </>
            ) : (
              <p>{casesSummary(exercise, progress)}</p>
            )}
          </div>
          <div>
            <h3 data-number="2">{t('Scenarios')}</h3>
            <p>{t('Scripts built to trip a wrong rule.')}</p>
            <ul className="rule-scenarios">
              {scenarios.map(({ title, outcome }, i) => (
                <li key={i}>
                  <i data-outcome={outcome}>
                    {outcome === 'passed' && <Icon name="check" />}
                    {outcome === 'failed' && <Icon name="close" />}
                  </i>
                  {title}
                  <span className="unseen">, {outcomeWords()[outcome]}</span>
                </li>
              ))}
            </ul>
          </div>
          <div>
            <h3 data-number="3">{t('Storms')}</h3>
            <p>{t('Random crashes and cut links.')}</p>
            <div
              className="rule-storms"
              role="progressbar"
              aria-label={t('Storms passed')}
              aria-valuenow={passed}
              aria-valuemax={storms.length}
            >
              {storms.map((outcome, i) => (
                <i key={i} data-outcome={outcome} />
              ))}
            </div>
            <p>
              {passed > 0 || storms.includes('failed')
                ? t('{text}.', { text: tally(storms) })
                : t('{count} runs.', { count: storms.length })}
              <br />
              {t('You can replay any run that fails.')}
            </p>
          </div>
        </div>
      )}
    </section>
  );
}

function Cases({ attempt }: { attempt: ExerciseAttempt }) {
  const { exercise, compiled, facts } = attempt;
  // Fall back to a dummy rule if the student's does not compile, so that clicking a cell still loads its example.
  const cells = useMemo(
    () => caseTable(exercise, compiled.ok ? compiled.rule : DUMMY_RULE),
    [exercise, compiled],
  );
  const shown = cellOf(exercise, facts);
  const { rows, columns } = exercise.table;
  return (
    <table className="rule-cases">
      <thead>
        <tr>
          <td />
          {columns.map(({ label }) => (
            <th key={label} scope="col">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ label }, row) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            {cells[row]?.map((cell, column) => (
              <td key={column}>
                {cell === null ? (
                  <span className="unseen">{t('cannot occur')}</span>
                ) : (
                  <button
                    type="button"
                    data-says={compiled.ok ? cell.says : undefined}
                    aria-pressed={row === shown.row && column === shown.column}
                    title={t('Show this case in the picture')}
                    onClick={() => attempt.load(cell.example)}
                  >
                    {compiled.ok
                      ? t('{says, select, yes {yes} no {no} other {depends}}', { says: cell.says })
                      : '?'}
                  </button>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const DUMMY_RULE = {
  text: 'false',
  expression: { type: 'literal', value: false, from: 0, to: 5 },
} as const;
