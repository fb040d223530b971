// Opens "Change the setup" over an experiment's screen. The dialog includes an editor, so it is loaded on demand.

import { useState, type ReactNode } from 'react';
import type { Experiment } from '../../../../experiments/experiment.ts';
import { lazily } from '../../../components/lazy-component.ts';
import type { SetupDraft } from './draft.ts';
import { Loading } from '../../../components/loading.tsx';

const SetupDialog = lazily(() => import('./setup-dialog.tsx'), 'SetupDialog');

export function useSetup(
  experiment: Experiment,
  isOwn: boolean,
  opensAtOnce: boolean,
): { readonly open: (tab: SetupDraft['tab']) => void; readonly dialog: ReactNode } {
  const [tab, setTab] = useState<SetupDraft['tab'] | null>(opensAtOnce ? 'form' : null);
  const dialog = tab !== null && (
    <Loading onClose={() => setTab(null)}>
      <SetupDialog experiment={experiment} isOwn={isOwn} tab={tab} onClose={() => setTab(null)} />
    </Loading>
  );
  return { open: setTab, dialog };
}
