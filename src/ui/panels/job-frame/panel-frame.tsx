// The common frame of the side panel's pages: a link back to the “Now” page, a title with controls, and a scrolling body.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Icon } from '../../components/icon.tsx';
import { WholeLines } from '../../components/whole-lines.tsx';
import { routeNow } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { showSide } from '../../state/selection/panels.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { isChallengeOpen, useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { useNarration } from '../../state/view/use-narration.ts';

interface PanelFrameProps {
  readonly title: string;
  /** Shown beside the title. */
  readonly controls?: ReactNode;
  /** A footer that stays fixed below the scrolling body. */
  readonly foot?: ReactNode;
  readonly children: ReactNode;
}

export function PanelFrame({ title, controls, foot, children }: PanelFrameProps) {
  return (
    <section className="job" aria-label={title}>
      <PanelHead title={title}>{controls}</PanelHead>
      <WholeLines className="job-body">{children}</WholeLines>
      {foot && <footer className="job-foot">{foot}</footer>}
    </section>
  );
}

/** Outside the workbench, only a selection has this header, and it covers only the text column. */
const goBack = (): void => (isOnBench(routeNow()) ? showSide('now') : select(null));

/** The header alone, for a panel that does its own scrolling. */
export function PanelHead({ title, children }: { title?: string; children?: ReactNode }) {
  const isInScene = useInScene();
  const sceneName = useScene(isChallengeOpen) ? t('Challenge') : t('Lesson');
  return (
    <header className="job-head">
      <p className="job-back">
        <button type="button" onClick={goBack}>
          <Icon name="left" />
          {isInScene ? sceneName : t('Now')}
        </button>
        {!isInScene && <Headline />}
      </p>
      {title !== undefined && <h2 className="job-title">{title}</h2>}
      {children && <div className="job-controls">{children}</div>}
    </header>
  );
}

function Headline() {
  const { what } = useNarration();
  return <span className="ellipsis">{what}</span>;
}
