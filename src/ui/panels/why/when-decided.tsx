// Adds a “When was it decided?” button to the “Why?” panel when the explanation traces the outcome to a random event.

import { useMemo, type ReactNode } from 'react';
import { outcomeBehind } from '../../../experiments/odds/why-outcome.ts';
import { t } from '../../../language/translate.ts';
import { operation } from '../../../projections/topics/cluster/selectors.ts';
import { canAskOdds, openOdds } from '../../actions/open-odds.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import type { OpenWhy } from '../../state/selection/why-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';

export function WhenDecided({ about, answer }: Pick<OpenWhy, 'about' | 'answer'>): ReactNode {
  const { session, source } = useLive();
  const canAsk = useScene(canAskOdds);
  const outcome = useMemo(() => {
    const target = about.type === 'operation' ? operation(source.live, about.op) : null;
    const failedOp = target?.outcome && target.outcome.status !== 'ok' ? target.op : null;
    return outcomeBehind(answer, session.kept(), failedOp);
  }, [about, answer, session, source]);
  const isCausedByChance = answer.brief.reason.root.kind === 'chance';
  if (!canAsk || (outcome === null && !isCausedByChance)) return null;
  const open = (): void => openOdds(session, outcome ?? undefined);
  if (!isCausedByChance)
    return (
      <div className="why-odds">
        <Button icon="target" onClick={open}>
          {outcome?.startsWith('split-vote') === true
            ? t('A vote split. When was it decided?')
            : t('When was it decided?')}
        </Button>
      </div>
    );
  return (
    <footer className="job-foot">
      <button type="button" className="why-what-if" onClick={open}>
        <Icon name="target" size={20} />
        <strong>{t('When was it decided?')}</strong>
        <small>{t('Replay with new random numbers')}</small>
      </button>
    </footer>
  );
}
