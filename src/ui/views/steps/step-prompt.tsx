// Prompts for whatever a transaction step still needs: its key, its value, or a scan's range.

import { useState, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { proposedValue } from '../../../projections/explanations/actions/step-column.ts';
import { keyObstacle } from '../../../projections/explanations/actions/step-offer.ts';
import { typedFormOf } from '../../../projections/explanations/actions/typed-value.ts';
import {
  typedWrite,
  valueContextOf,
} from '../../../projections/explanations/actions/typed-write.ts';
import { STEP_VERBS } from '../../../projections/pictures/steps/step-words.ts';
import { shown } from '../../../projections/state/format.ts';
import { chooseKey, takeStep } from '../../actions/take-step.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { setDraft, type StepDraft } from '../../state/selection/steps-store.ts';
import { Field, Prompt } from './prompt-form.tsx';

interface Props {
  readonly draft: StepDraft;
  readonly keys: readonly Bytes[];
}

export function StepPrompt({ draft, keys }: Props): ReactNode {
  const live = useLive();
  const { client, does, key } = draft;
  const [refused, setRefused] = useState<{ readonly draft: StepDraft; readonly reason: string }>();
  const refusal = refused?.draft === draft ? refused.reason : undefined;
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
    const target = { client, does, key };
    const { world } = live.source;
    const proposed = typedFormOf(proposedValue(world, client, key), valueContextOf(world, target));
    const write = (typed: string): void => {
      const read = typedWrite(live.source.world, target, typed);
      if (read.ok) void takeStep(live, client, read.step);
      else setRefused({ draft, reason: read.reason });
    };
    return (
      <Prompt
        key={key}
        title={t(
          '{isWrite, select, true {New value of {key}, or a change such as +10} other {Value of {key}}}',
          { isWrite: does === 'write', key: shown(key) },
        )}
        onCancel={onCancel}
        onSubmit={(typed) => write(typed('value'))}
        refusal={refusal}
      >
        <Field name="value" label={t('value')} required defaultValue={proposed} />
        {send}
      </Prompt>
    );
  }
  const choose = (typed: Bytes): void => {
    const reason = keyObstacle(live.source.world, typed);
    if (reason === null) chooseKey(live, draft, typed);
    else setRefused({ draft, reason });
  };
  return (
    <Prompt
      refusal={refusal}
      title={t('{verb} which key?', { verb })}
      onCancel={onCancel}
      onSubmit={(typed) => typed('key') !== '' && choose(bytesOfPrintable(typed('key')))}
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
