// The "Change the setup" and "Show the script" dialog, where a student derives a new experiment from the current one.

import { Tabs } from 'radix-ui';
import { useDeferredValue, useMemo, useState, type ReactNode } from 'react';
import type { Experiment } from '../../../../experiments/experiment.ts';
import { t } from '../../../../language/translate.ts';
import { experimentFragment } from '../../../../experiments/experiment-link.ts';
import { navigate, openHelp } from '../../../navigation/navigate.ts';
import { Button } from '../../../components/button.tsx';
import { Ticked } from '../../../components/ticked.tsx';
import { Modal } from '../../../components/modal.tsx';
import { saveExperiment } from '../../../actions/lesson/experiment-address.ts';
import {
  draftIn,
  draftOf,
  readDraft,
  unfinishedDrafts,
  withoutCommentary,
  type SetupDraft,
  type DraftRead,
} from './draft.ts';
import { ScriptEditor } from './script-editor.tsx';
import { SetupForm } from './setup-form.tsx';

interface SetupDialogProps {
  readonly experiment: Experiment;
  /** Whether the user opened the experiment from a file or a link, and so may be its author. */
  readonly isCustom: boolean;
  readonly tab: SetupDraft['tab'];
  readonly onClose: () => void;
}

export function SetupDialog({ experiment, isCustom, tab, onClose }: SetupDialogProps): ReactNode {
  const original = isCustom ? experiment : withoutCommentary(experiment);
  const [draft, setDraft] = useState(() =>
    draftIn(tab, unfinishedDrafts.get(experiment.file) ?? draftOf(original, tab)),
  );
  const [resets, setResets] = useState(0);
  const deferred = useDeferredValue(draft);
  const read = useMemo(() => readDraft(deferred), [deferred]);
  const failure = read.ok ? null : read;
  const change = (next: SetupDraft): void => {
    unfinishedDrafts.set(experiment.file, next);
    setDraft(next);
  };
  const reset = (): void => {
    change(draftOf(original, draft.tab));
    setResets(resets + 1);
  };
  const save = (): void => {
    const typed = draft.tab === 'script' ? draft.text : undefined;
    const newest = readDraft(draft);
    if (newest.ok) void saveExperiment(newest.experiment, typed);
  };
  const run = (): void => {
    const newest = readDraft(draft);
    if (!newest.ok) return;
    unfinishedDrafts.delete(experiment.file);
    onClose();
    navigate({ screen: 'experiment', source: experimentFragment(newest.experiment) });
  };
  return (
    <Modal className="setup" title={t('Change the setup')} onClose={onClose}>
      <Tabs.Root
        className="setup-views"
        value={draft.tab}
        onValueChange={(next) => change(draftIn(next as SetupDraft['tab'], draft))}
      >
        <Tabs.List className="setup-tabs" aria-label={t('Views of the setup')}>
          <Tabs.Trigger value="form" disabled={!read.ok && draft.tab !== 'form'}>
            {t('Form')}
          </Tabs.Trigger>
          <Tabs.Trigger value="script" disabled={!read.ok && draft.tab !== 'script'}>
            {t('Script')}
          </Tabs.Trigger>
        </Tabs.List>
        <Tabs.Content key={resets} value={draft.tab} className="setup-body" tabIndex={-1}>
          {draft.tab === 'form' ? (
            <SetupForm
              original={draft.original}
              setup={draft.setup}
              wrongField={failure?.field ?? null}
              onChange={(setup) => change({ ...draft, setup })}
            />
          ) : (
            <ScriptEditor
              text={draft.text}
              problem={failure?.mistake}
              onChange={(text) => change({ tab: 'script', text })}
              onRun={run}
            />
          )}
        </Tabs.Content>
      </Tabs.Root>
      <p className="setup-status" role="status" data-wrong={!read.ok}>
        <Ticked>{statusWords(read)}</Ticked>
      </p>
      <div className="button-row setup-actions">
        <Button icon="help" onClick={() => openHelp('experiments.md#your-own-experiment')}>
          {t('Examples')}
        </Button>
        <Button onClick={reset}>{t('Reset')}</Button>
        <Button disabled={!read.ok} onClick={save}>
          {t('Save as a file')}
        </Button>
        <Button look="primary" disabled={!read.ok} onClick={run}>
          {t('Use this setup')}
        </Button>
      </div>
    </Modal>
  );
}

function statusWords(read: DraftRead): string {
  if (!read.ok) return read.reason;
  const { points, seeds } = read.experiment;
  return t(
    'This setup has {points, plural, one {# point} other {# points}} and {runs, plural, one {# run} other {# runs}}.',
    { points: points.length, runs: points.length * seeds },
  );
}
