// The container for the rule panel. The panel and the source text of the rules are downloaded when it first opens.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { lazily } from '../../components/lazy-component.ts';
import { Loading } from '../../components/loading.tsx';

const RulePanel = lazily(() => import('./rule-panel.tsx'), 'RulePanel');

export const RuleCover = (): ReactNode => (
  <section className="rule-cover" aria-label={t('The rule')}>
    <Loading>
      <RulePanel />
    </Loading>
  </section>
);
