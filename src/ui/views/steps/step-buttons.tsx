// The buttons that run a client's next transaction step. They appear at the bottom of its column and in its panel.

import { useEffect, useRef, type CSSProperties, type MouseEvent, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { StepColumn } from '../../../projections/explanations/actions/step-column.ts';
import { STEP_VERBS } from '../../../projections/pictures/steps/step-words.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { runUnblockAction, takeStep } from '../../actions/take-step.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { isPhoneNow } from '../../components/use-size.ts';
import { useLive } from '../../state/cluster/live.ts';
import { setDraft, useSteps } from '../../state/selection/steps-store.ts';
import { useColumn } from './step-heads.tsx';
import { StepPrompt } from './step-prompt.tsx';

interface Props {
  readonly client: NodeId;
  /** The keys to show a button for. */
  readonly keys: readonly Bytes[];
  readonly style?: CSSProperties;
}

export function StepButtons({ client, keys, style }: Props): ReactNode {
  const column = useColumn(client);
  const { state } = column;
  const isSending = useSteps(({ sending }) => sending === client);
  const draft = useSteps((steps) =>
    steps.draft?.client === client && state === 'ready' ? steps.draft : null,
  );
  const box = useRef<HTMLDivElement>(null);
  const hasFocus = useRef(false);
  const previousDraft = useRef(draft);
  // Each press replaces the controls, so move the focus to the new ones.
  useEffect(() => {
    const active = document.activeElement;
    const isLost =
      [null, document.body, box.current].some((each) => each === active) ||
      active?.matches(':disabled');
    const isNewPrompt = draft !== null && draft !== previousDraft.current;
    previousDraft.current = draft;
    if (!isNewPrompt && !(hasFocus.current && isLost)) return;
    // On a phone, focus a button instead of the input, because the keyboard would cover the table and the suggested value
    // is usually fine.
    // Untranslated: these are selectors.
    const first = box.current?.querySelector<HTMLElement>(
      isPhoneNow() ? 'button' : 'input, button',
    );
    (first ?? box.current)?.focus({ preventScroll: true });
  });
  useEffect(() => () => setDraft(null), []);
  return (
    <div
      ref={box}
      className="step-buttons"
      style={style}
      role="group"
      tabIndex={-1}
      aria-label={t('Next step of {client}', { client })}
      onFocus={() => (hasFocus.current = true)}
      onBlur={({ relatedTarget }) => (hasFocus.current = relatedTarget === null)}
    >
      {isSending && draft === null && (
        <small className="fine-print step-sending">{t('Sending…')}</small>
      )}
      {draft !== null ? (
        <StepPrompt draft={draft} keys={keys} />
      ) : state === 'ready' ? (
        <Ready column={column} />
      ) : (
        <Waiting key={state} column={column} />
      )}
    </div>
  );
}

/** Ignores the second click of a double click, which would issue the step again. */
const ignoringRepeat =
  (run: () => Promise<void>) =>
  ({ detail }: MouseEvent): void =>
    void (detail < 2 && run());

const MORE_STEPS = [
  ['lock', 'lock'],
  ['delete', 'trash'],
  ['insert', 'add'],
  ['scan', 'search'],
] as const;

function Ready({ column }: { readonly column: StepColumn }): ReactNode {
  const { client, isOpen, mustRollBack, help } = column;
  const live = useLive();
  const rollBack = (): Promise<void> => takeStep(live, client, { does: 'rollback' });
  if (mustRollBack)
    return (
      <>
        <p>{t('It was refused a lock, so it cannot commit.')}</p>
        <Button look="primary small" icon="undo" onClick={ignoringRepeat(rollBack)}>
          {t('Roll back')}
        </Button>
      </>
    );
  return (
    <>
      {(['read', 'write'] as const).map((does) => (
        <Button key={does} look="small" onClick={() => setDraft({ client, does })}>
          {STEP_VERBS[does]()}
        </Button>
      ))}
      {help === null ? (
        <Commit column={column} />
      ) : (
        <Button look="primary small" onClick={ignoringRepeat(() => runUnblockAction(live, help))}>
          {t('Finish the write')}
        </Button>
      )}
      <Menu side="top" align="end" opener={<Button look="small">{t('More')}</Button>}>
        {MORE_STEPS.map(([does, icon]) => (
          <MenuItem key={does} icon={icon} onSelect={() => setDraft({ client, does })}>
            {STEP_VERBS[does]()}
          </MenuItem>
        ))}
        <MenuItem icon="undo" disabled={!isOpen} onSelect={() => void rollBack()}>
          {t('Roll back')}
        </MenuItem>
      </Menu>
    </>
  );
}

function Commit({ column: { client, isOpen, mode } }: { readonly column: StepColumn }): ReactNode {
  const live = useLive();
  const commit = (stepwise: boolean): Promise<void> =>
    takeStep(live, client, { does: 'commit', stepwise });
  // Untranslated: These are button style names.
  const look = isOpen ? 'primary small' : 'small';
  return (
    <span className="step-commit">
      <Button look={look} disabled={!isOpen} onClick={ignoringRepeat(() => commit(false))}>
        {t('Commit')}
      </Button>
      <Menu
        side="top"
        align="end"
        opener={
          <Button
            look={look}
            disabled={!isOpen}
            icon="down"
            aria-label={t('Other ways to commit')}
          />
        }
      >
        <MenuItem icon="step" disabled={mode === 'none'} onSelect={() => void commit(true)}>
          {t('Commit step by step')}
        </MenuItem>
      </Menu>
    </span>
  );
}

/** The controls of a client that is not ready. A `held` client is paused in mid-commit. */
function Waiting({ column }: { readonly column: StepColumn }): ReactNode {
  const { client, state, reason, help } = column;
  const live = useLive();
  const resume = (toEnd: boolean): Promise<void> =>
    takeStep(live, client, { does: 'commit', stepwise: !toEnd });
  if (state === 'down') return null;
  if (state === 'held')
    return (
      <>
        <Button look="primary small" icon="step" onClick={() => void resume(false)}>
          {t('Next step')}
        </Button>
        <Button look="small" onClick={ignoringRepeat(() => resume(true))}>
          {t('Finish the commit')}
        </Button>
      </>
    );
  return (
    <>
      <p>{reason}</p>
      {help !== null && (
        <Button look="small" onClick={ignoringRepeat(() => runUnblockAction(live, help))}>
          {help.label}
        </Button>
      )}
    </>
  );
}
