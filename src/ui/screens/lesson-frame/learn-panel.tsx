// The content of the panel in a lesson or on the first screen: a “Why” explanation, the selection, or the event list.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { CloseButton } from '../../components/close-button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { WholeLines } from '../../components/whole-lines.tsx';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useWhy } from '../../state/selection/why-store.ts';
import { SelectionPanel } from '../../panels/selection/selection-panel.tsx';
import { StoryList } from '../../panels/story/story-list.tsx';
import { closePanel } from '../../actions/lesson/lesson-panel.ts';

const WhyPanel = lazily(() => import('../../panels/why/why-panel.tsx'), 'WhyPanel');

export function LearnPanel(): ReactNode {
  const selection = useViewer((viewer) => viewer.selection);
  const isWhy = useWhy(({ open }) => open !== null);
  if (isWhy) return <WhyPanel />;
  if (selection !== null) return <SelectionPanel selection={selection} isPlain />;
  return (
    <section className="job" aria-label={t('What happened')}>
      <header className="panel-head">
        <h2 className="job-title">{t('What happened')}</h2>
        <CloseButton closes={t('Close the panel')} onClose={closePanel} />
      </header>
      <WholeLines className="job-body">
        <StoryList />
      </WholeLines>
    </section>
  );
}
