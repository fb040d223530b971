// Prompts for whatever a transaction step still needs: its key, its value, or a scan's range.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import {
  RELATIVE_VALUE,
  type ManualStep,
} from '../../../projections/explanations/actions/offer.ts';
import { proposedValue } from '../../../projections/explanations/actions/step-column.ts';
import { STEP_VERBS } from '../../../projections/pictures/steps/step-words.ts';
import { shown } from '../../../projections/state/format.ts';
import { chooseKey, takeStep } from '../../actions/take-step.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { setDraft, type StepDraft } from '../../state/selection/steps-store.ts';
import { Field, Prompt } from './prompt-form.tsx';

/** `+10` adds to the value, and `=-5` writes exactly what follows the equals sign. */
function writeOf(does: 'write' | 'insert', key: Bytes, typed: string): ManualStep {
  const change = typed.normalize('NFKC').replace('−', '-').replace(/\s/g, '');
  if (does === 'write' && RELATIVE_VALUE.test(change)) return { does, key, by: Number(change) };
  return { does, key, value: bytesOfPrintable(typed.replace(/^=(?=[+-]\d+$)/, '')) };
}

interface Props {
  readonly draft: StepDraft;
  readonly keys: readonly Bytes[];
}

export function StepPrompt({ draft, keys }: Props): ReactNode {
  const live = useLive();
  const { client, does, key } = draft;
  const verb = STEP_VERBS[does]();
  const onCancel = (): void => setDraft(null);
  const send = (
    <Button look="primary small" type="submit">
      {verb}
    </Button>
  );
  if (does === 'scan')
    return (
      <Prompt
        title={t('Leave both empty to scan all keys.')}
        onCancel={onCancel}
        onSubmit={(typed) =>
          void takeStep(live, client, {
            does,
            from: bytesOfPrintable(typed('from')),
            to: bytesOfPrintable(typed('to')),
          })
        }
      >
        <Field name="from" label={t('from key')} />
        <Field name="to" label={t('before key')} />
        {send}
      </Prompt>
    );
  if (key !== undefined && (does === 'write' || does === 'insert')) {
    const proposed = printable(proposedValue(live.source.world, client, key));
    return (
      <Prompt
        key={key}
        title={t(
          '{isWrite, select, true {New value of {key}, or a change such as +10} other {Value of {key}}}',
          { isWrite: does === 'write', key: shown(key) },
        )}
        onCancel={onCancel}
        onSubmit={(typed) => void takeStep(live, client, writeOf(does, key, typed('value')))}
      >
        <Field
          name="value"
          label={t('value')}
          required
          defaultValue={RELATIVE_VALUE.test(proposed) ? `=${proposed}` : proposed}
        />
        {send}
      </Prompt>
    );
  }
  return (
    <Prompt
      title={t('{verb} which key?', { verb })}
      onCancel={onCancel}
      onSubmit={(typed) =>
        typed('key') !== '' && chooseKey(live, draft, bytesOfPrintable(typed('key')))
      }
    >
      {keys.map((each) => (
        <Button
          key={each}
          look="small"
          className="step-key"
          onClick={() => chooseKey(live, draft, each)}
        >
          <span className="ellipsis">{shown(each)}</span>
        </Button>
      ))}
      <Field name="key" label={t('other (context: a key)')} enterKeyHint="go" />
    </Prompt>
  );
}
