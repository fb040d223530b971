// The bar above a lesson.

import { COURSE, TRACKS } from '../../../lessons/catalogue.ts';
import { capital } from '../../../projections/state/format.ts';
import { HistoriesMenu } from '../../controls/histories/histories-menu.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { navigate, openList, useRoute } from '../../navigation/navigate.ts';
import { useScene } from '../../world/scene-store.ts';
import { LearnBar } from './learn-bar.tsx';

export function LessonBar() {
  const scene = useScene((state) => state.scene);
  const isOpen = ({ id }: { readonly id: string }): boolean => id === scene?.id;
  const group =
    COURSE.find(({ lessons, more }) => [...lessons, ...more].some(isOpen)) ??
    TRACKS.find(({ scenes }) => scenes.some(isOpen));
  const { phone } = useScreenKind();
  const homework = useRoute(({ screen }) => screen === 'task');
  const table = useRoute((route) => (route.screen === 'run' ? route.table : undefined));
  return (
    <LearnBar
      back={capital(table ?? 'lessons')}
      onBack={() =>
        table === undefined ? openList() : navigate({ screen: 'teachers', page: table })
      }
      group={group?.title ?? (scene?.challenge ? 'Challenges' : undefined)}
      title={scene?.title ?? ''}
      share={!homework}
    >
      <HistoriesMenu short={phone} />
    </LearnBar>
  );
}
