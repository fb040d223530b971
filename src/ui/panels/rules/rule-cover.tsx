// The place of the rule's panel. The panel and the text of all rules are downloaded only when they are needed.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { later } from '../../components/later.ts';
import { Loading } from '../../components/loading.tsx';

const RulePanel = later(() => import('./rule-panel.tsx'), 'RulePanel');

export const RuleCover = (): ReactNode => (
  <section className="rule-cover" aria-label={t('The rule')}>
    <Loading>
      <RulePanel />
    </Loading>
  </section>
);
