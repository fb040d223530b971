// Renders the picture of a lesson or challenge, with its highlights and a slot for its one-line conclusion (verdict).

import type { ReactNode } from 'react';
import { lazily } from '../../components/lazy-component.ts';
import { CurveStrip } from '../../panels/timeline/curve-strip.tsx';
import { useHasCurves } from '../../panels/timeline/use-curves.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { SceneMarks } from '../../views/highlights/scene-marks.tsx';
import { useClosing } from '../designs/use-closing.tsx';
import { SceneProgress } from './scene-progress.tsx';
import { WithVerdict } from './with-verdict.tsx';

const ProgramStage = lazily(() => import('../../views/calls/program-stage.tsx'), 'ProgramStage');
// Untranslated: the string is the name of an export.
const Stage = lazily(() => import('../../views/stage.tsx'), 'Stage');

export const ProgramPicture = ({ parts }: { readonly parts: ReactNode }): ReactNode => (
  <>
    <SceneMarks />
    <WithVerdict>
      <ProgramStage parts={parts} />
    </WithVerdict>
  </>
);

export function ScenePicture({ phone }: { readonly phone: boolean }): ReactNode {
  const hasCurves = useHasCurves();
  const hasTimeline = useViewer(({ timelineOpen }) => timelineOpen);
  const hasEvents = useViewer(({ panelOpen }) => panelOpen);
  // A chapter's last lesson ends with a comparison of two designs. Hide it while the timeline or event list is open, as
  // those describe only the lesson's own cluster.
  const { comparison, isWaiting } = useClosing({ needsPicture: hasTimeline || hasEvents });
  return (
    <>
      {comparison ?? (
        <WithVerdict>
          <Stage phone={phone} />
          {hasCurves && !hasTimeline && <CurveStrip phone={phone} />}
        </WithVerdict>
      )}
      <SceneProgress isWaiting={isWaiting} />
    </>
  );
}
