// Lets the user choose the outcome whose odds are measured: one suggested for the run, or a typed condition.

import { useId, useState, type ReactNode, type SyntheticEvent } from 'react';
import { outcomeWords } from '../../../../experiments/odds/outcome-words.ts';
import {
  outcomeName,
  readCondition,
  type TimedOutcome,
  type RunOutcome,
} from '../../../../experiments/odds/work/outcome.ts';
import { t } from '../../../../language/translate.ts';
import { Button } from '../../../components/button.tsx';
import { Choice } from '../../../components/choice.tsx';

const TYPED = 'condition';
// Untranslated: this is a condition.
const EXAMPLE = "leader('r1') == 's2'";

interface ChooserProps {
  readonly offers: readonly TimedOutcome[];
  /** The outcome in the URL, which may have been rejected. */
  readonly requested: string;
  readonly measured: RunOutcome | null;
  readonly onChoose: (outcome: string) => void;
}

type Option = readonly [value: string, label: string, detail: string];

function optionOf(outcome: RunOutcome, isMissing: boolean): Option {
  const { event, detail } = outcomeWords(outcome);
  return [
    outcomeName(outcome),
    event,
    isMissing ? t('{detail} (did not happen)', { detail }) : detail,
  ];
}

export function OutcomeChooser({ offers, requested, measured, onChoose }: ChooserProps): ReactNode {
  const [wantsTyped, setWantsTyped] = useState(false);
  const options = offers.map(({ outcome, at }) => optionOf(outcome, at === null));
  const isListed = (): boolean => options.some(([name]) => name === requested);
  if (measured !== null && measured.kind !== 'condition' && !isListed())
    options.push(optionOf(measured, false));
  const isTyped = wantsTyped || !isListed();
  const choose = (name: string): void => {
    setWantsTyped(name === TYPED);
    if (name !== TYPED && name !== requested) onChoose(name);
  };
  return (
    <div className="odds-chooser">
      <span aria-hidden>{t('Outcome')}</span>
      <Choice
        label={t('Outcome')}
        value={isTyped ? TYPED : requested}
        options={[...options, [TYPED, t('A condition'), t('that holds at the run’s end')]]}
        onChoose={choose}
      />
      {isTyped && <ConditionForm initial={isListed() ? '' : requested} onChoose={onChoose} />}
    </div>
  );
}

type FormProps = Pick<ChooserProps, 'onChoose'> & { readonly initial: string };

function ConditionForm({ initial, onChoose }: FormProps): ReactNode {
  const [text, setText] = useState(initial);
  const [problem, setProblem] = useState<string | null>(null);
  const problemId = useId();
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    const condition = text.trim() || EXAMPLE;
    const read = readCondition(condition);
    setText(condition);
    setProblem(read.ok ? null : read.reason);
    if (read.ok) onChoose(condition);
  };
  return (
    <form onSubmit={submit}>
      <input
        className="input"
        aria-label={t('Condition')}
        aria-invalid={problem !== null}
        aria-describedby={problem === null ? undefined : problemId}
        placeholder={EXAMPLE}
        autoCapitalize="off"
        spellCheck={false}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <Button type="submit">{t('Measure')}</Button>
      {problem !== null && (
        <p id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
