// The bar above a lesson.

import { COURSE, TRACKS } from '../../../lessons/catalogue.ts';
import { capital } from '../../../projections/state/format.ts';
import { HistoriesMenu } from '../../controls/histories/histories-menu.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { closeScene } from '../../player/scene-player.ts';
import { useScene } from '../../session/scene-store.ts';
import { setViewer, useViewer } from '../../session/viewer-store.ts';
import { useHandIns } from '../../player/hand-in-store.ts';
import { LearnBar } from './learn-bar.tsx';

export function LessonBar() {
  const scene = useScene((state) => state.scene);
  const isOpen = ({ id }: { readonly id: string }): boolean => id === scene?.id;
  const group =
    COURSE.find(({ lessons, more }) => [...lessons, ...more].some(isOpen)) ??
    TRACKS.find(({ scenes }) => scenes.some(isOpen));
  const { phone } = useScreenKind();
  const fromTable = useHandIns(({ runs }) => runs.length > 0);
  const isHandIn = useScene((state) => state.handIn !== null) && fromTable;
  const fromGradebook = useViewer((viewer) => viewer.fromGradebook);
  const homework = useViewer((viewer) => viewer.homework);
  const table = fromGradebook ? 'gradebook' : isHandIn ? 'hand-ins' : null;
  return (
    <LearnBar
      back={capital(table ?? 'lessons')}
      onBack={() => {
        setViewer(table === null ? { courseOpen: true } : { teaching: table });
        void closeScene();
      }}
      group={group?.title ?? (scene?.challenge ? 'Challenges' : undefined)}
      title={scene?.title ?? ''}
      share={!homework}
    >
      <HistoriesMenu short={phone} />
    </LearnBar>
  );
}
