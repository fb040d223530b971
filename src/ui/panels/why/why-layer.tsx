// Opens the “Why?” panel for the operation that the URL names.

import { useEffect } from 'react';
import { t } from '../../../language/translate.ts';
import { operation } from '../../../projections/topics/cluster/selectors.ts';
import { refuseLayer } from '../../actions/cluster-screen.ts';
import { openWhy } from '../../actions/open-why.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { useWhy } from '../../state/selection/why-store.ts';
import { useLive } from '../../state/cluster/live.ts';

export function WhyLayer({ op }: { readonly op: number }): null {
  const live = useLive();
  useEffect(() => {
    let isMounted = true;
    const ask = (): void => {
      if (!isMounted) return;
      if (operation(live.source.live, op) === null)
        return refuseLayer('why', t('This run has no operation {op}, so Why cannot open.', { op }));
      openWhy(live, { type: 'operation', op }, (routeNow().whyStep ?? 0) - 1);
    };
    const about = useWhy.getState().open?.about;
    // Make a round trip to the cluster first, so that all journal records have arrived after a reload.
    if (about?.type !== 'operation' || about.op !== op)
      live.session.run('hash').then(ask, reportFailure);
    return () => void (isMounted = false);
  }, [live, op]);
  return null;
}
