// Rewinds the view to the moment of a win, because time has usually moved on a little by the time the win is reported.

import { useEffect, useSyncExternalStore, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Challenge } from '../../../scenes/scene-format.ts';
import { NO_TOOL } from '../../actions/apply-tool.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';

export function WinningMoment({ moment }: { readonly moment: Challenge['moment'] }): ReactNode {
  const { session, source } = useLive();
  const record = useAttempt(({ winningRecord }) => winningRecord);
  const figure = moment?.figure;
  useEffect(() => {
    if (record === null) return undefined;
    session.stop();
    setViewer(NO_TOOL);
    source.lookBack.toRecord(record);
    // If a program or demo continues after the win, return to the present to show it.
    const driven = session.timesDriven();
    const records = (): void => {
      if (session.timesDriven() !== driven) source.lookBack.backToNow();
    };
    return session.onRecords({ reset: () => undefined, rewind: () => undefined, records });
  }, [record, session, source]);
  useEffect(() => {
    if (figure === undefined) return undefined;
    setViewer({ view: figure });
    return () => {
      if (useViewer.getState().view === figure) setViewer({ view: null });
    };
  }, [figure]);
  const isShown = useSyncExternalStore(
    source.subscribe,
    () => record !== null && source.lookBack.isAtRecord(record),
  );
  if (record === null || isShown) return null;
  return (
    <Button look="link" onClick={() => source.lookBack.toRecord(record)}>
      {t('Show the winning moment')}
    </Button>
  );
}
