// The “What if” form, where the user picks a past command and either leaves it out or moves it earlier or later.

import { memo, useMemo } from 'react';
import type { CommandChange } from '../../../lab/verbs/verb.ts';
import {
  actionLine,
  actionsIn,
  changeProblem,
  changedCommand,
  killStepOf,
} from '../../../lab/what-if/change.ts';
import { t } from '../../../language/translate.ts';
import { seconds } from '../../../projections/state/format.ts';
import type { Recording } from '../../../sim/recording.ts';
import { Button } from '../../components/button.tsx';
import { revealsRule } from '../../../projections/topics/wording/perspective.ts';
import { sentence } from '../../components/sentence.tsx';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { nudged } from './choose-change.ts';
import { linePrinterOf } from '../../../lab/what-if/recorded-lines.ts';

interface Props {
  readonly recording: Recording;
  readonly change: CommandChange;
  readonly onChange: (change: CommandChange) => void;
}

/** How many commands the dropdown lists on each side of the selected one. A recording can contain thousands. */
const NEIGHBORS = 150;

export const ChangeForm = memo(function ChangeForm({ recording, change, onChange }: Props) {
  const { index, at: issuedAt, command } = changedCommand(recording, change);
  const isRuleSecret = useScene(isCaseOpen);
  const options = useMemo(() => {
    const near = actionsIn(recording).filter(
      (action) => Math.abs(action.index - index) <= NEIGHBORS,
    );
    const print = linePrinterOf(recording);
    return near.map((action) => {
      const isHidden = action.mainCommands.some((each) => revealsRule(each, { isRuleSecret }));
      return (
        <option key={action.index} value={action.index} disabled={isHidden}>
          {action.index + 1}. {isHidden ? t('hidden until you answer') : actionLine(action, print)}{' '}
          ({seconds(action.at)})
        </option>
      );
    });
  }, [recording, index, isRuleSecret]);
  const nudgeButton = (direction: 1 | -1, label: string) => {
    const next = nudged(recording, change, direction);
    // Use `aria-disabled`, because `disabled` would take focus away from a button that the user is still pressing.
    return (
      <Button aria-disabled={next === null} onClick={() => next !== null && onChange(next)}>
        {label}
      </Button>
    );
  };
  const millis = Math.floor((change.type === 'move' ? change.at : issuedAt) / 1000);
  const last = recording.end?.at ?? 0;
  const moveTo = (field: HTMLInputElement): void => {
    const typed = Math.round(field.valueAsNumber * 1000);
    if (typed === millis || !field.reportValidity()) return;
    const moved = { type: 'move', index, at: Math.min(last, typed * 1000) } as const;
    field.setCustomValidity(changeProblem(recording, moved) ?? '');
    if (field.reportValidity()) onChange(moved);
  };
  return (
    <div className="what-if-form" role="group" aria-label={t('The change')}>
      <select
        className="input"
        aria-label={t('Command')}
        value={index}
        onChange={({ target }) => onChange({ type: 'remove', index: Number(target.value) })}
      >
        {options}
      </select>
      <Button
        aria-pressed={change.type === 'remove'}
        onClick={() => onChange({ type: 'remove', index })}
      >
        {t('Leave it out')}
      </Button>
      {nudgeButton(-1, t('Earlier'))}
      {nudgeButton(1, t('Later'))}
      {killStepOf(command) === null && (
        <label>
          {sentence('at{field}s', {
            field: (
              <input
                key={`${index} ${millis}`}
                className="input"
                type="number"
                aria-label={t('Move it to this time, in seconds')}
                required
                min={0}
                max={Math.floor(last / 1000) / 1000}
                step={0.001}
                defaultValue={millis / 1000}
                onInput={({ currentTarget }) => currentTarget.setCustomValidity('')}
                onKeyDown={({ key, currentTarget }) => key === 'Enter' && moveTo(currentTarget)}
                onBlur={({ currentTarget }) =>
                  currentTarget.validity.valid && moveTo(currentTarget)
                }
              />
            ),
          })}
        </label>
      )}
    </div>
  );
});
