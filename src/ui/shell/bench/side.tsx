// The place of the side panel. On a phone it is a sheet, which its headline opens.

import { Suspense } from 'react';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { SceneColumn } from '../../lessons/learn-screen.tsx';
import { SidePanel } from '../../panel/side-panel.tsx';
import { useNarration } from '../../panel/use-narration.ts';
import { closeSheet, showSide, usePanels } from '../../viewer/panels.ts';
import { useInScene } from '../../world/scene-store.ts';
import { later } from '../../kit/later.ts';
import { useView } from '../../world/use-view.ts';

const ProgramColumn = later(
  () => import('../../lessons/learn/program-column.tsx'),
  'ProgramColumn',
);

const PROGRAM = (
  <Suspense>
    <ProgramColumn />
  </Suspense>
);

export function Side({ isOpen }: { readonly isOpen: boolean }) {
  const { phone } = useScreenKind();
  const isInScene = useInScene();
  const job = usePanels(({ side }) => side);
  const isCalls = useView() === 'calls';
  if (!isOpen) return phone ? <Headline /> : null;
  const isLesson = isInScene && job === 'now';
  return (
    <aside className="bench-side" aria-label={t('Side panel')} data-job={isLesson ? 'lesson' : job}>
      <div className="bench-side-job">
        <SidePanel now={isInScene ? <SceneColumn /> : isCalls ? PROGRAM : undefined} />
      </div>
      {phone && !isLesson && (
        <button
          type="button"
          className="bench-sheet-close"
          aria-expanded
          aria-label={t('Close the sheet')}
          onClick={() => (isInScene ? showSide('now') : closeSheet())}
        >
          <Icon name="up" />
        </button>
      )}
    </aside>
  );
}

function Headline() {
  const { what, then } = useNarration();
  return (
    <aside className="bench-side" aria-label={t('Side panel')}>
      <button
        type="button"
        className="bench-headline"
        aria-expanded={false}
        onClick={() => showSide('now')}
      >
        <strong>{what}</strong>
        {then !== null && <span className="ellipsis">{then}</span>}
        <Icon name="down" />
      </button>
    </aside>
  );
}
