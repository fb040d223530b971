// Shows the status of the safety checks in the top bar. Their panel opens on a click, or when a check fails.

import { useEffect, useRef } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { showSide, usePanels } from '../../state/selection/panels.ts';
import { useRuleTools } from '../../state/selection/rule-tools.ts';
import { useSessionState } from '../../state/cluster/live.ts';
import { useIsUserActing } from '../../state/lesson/scene-store.ts';
import { Loading } from '../../components/loading.tsx';
import { useChecks } from './use-checks.ts';

const ReproductionDialog = lazily(() => import('./reproduction-dialog.tsx'), 'ReproductionDialog');

export function InvariantsChip({ short }: { readonly short: boolean }) {
  const broken = useSessionState().violations.length;
  const count = useChecks().length;
  const isFinding = useRuleTools((tools) => tools.isFinding);
  const chip = useRef<HTMLButtonElement>(null);
  usePanelOnFailure();
  const passText = short ? t('Checks pass') : t('All {count} safety checks pass', { count });
  const failText = short
    ? t('{broken, plural, one {# check} other {# checks}} failed', { broken })
    : t('{broken, plural, one {# safety check} other {# safety checks}} failed', { broken });
  return (
    <>
      <Button
        ref={chip}
        look="plain"
        className="invariants-chip"
        icon={broken === 0 ? 'check' : 'close'}
        data-broken={broken}
        onClick={() => showSide('rules')}
      >
        <span>{broken === 0 ? passText : failText}</span>
      </Button>
      {isFinding !== null && (
        <Loading onClose={() => useRuleTools.setState({ isFinding: null })}>
          <ReproductionDialog onCloseAutoFocus={() => chip.current?.focus()} />
        </Loading>
      )}
    </>
  );
}

/** The latest violation that opened the panel. It is module state, because the chip remounts when the layout changes. */
let shown: string | null = null;

/** Opens the panel on a new violation, unless a lesson's script caused it or the “Why?” panel is open. */
function usePanelOnFailure(): void {
  const { violations, cluster } = useSessionState();
  const userActs = useIsUserActing();
  const newest = violations.at(-1)?.violation;
  const key = newest === undefined ? null : `${cluster?.id} ${newest.judge} ${newest.record}`;
  useEffect(() => {
    if (key === shown) return;
    shown = key;
    if (key !== null && userActs && usePanels.getState().side !== 'why') showSide('rules');
  }, [key, userActs]);
}
