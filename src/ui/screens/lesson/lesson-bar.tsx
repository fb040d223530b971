// Renders the top bar of a lesson, with its title and the link back.

import { placeLabel, placeOf } from '../../../lessons/road.ts';
import { HistoriesMenu } from '../../panels/histories/histories-menu.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useRoute } from '../../navigation/navigate.ts';
import { teachersPageName } from '../../navigation/page-names.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { backToTour, listOf, linkTo } from '../../actions/lesson/exit-links.ts';
import { LearnBar } from '../bars/learn-bar.tsx';

export function LessonBar() {
  const scene = useScene((state) => state.scene);
  const { phone } = useScreenKind();
  const screen = useRoute((route) => route.screen);
  const table = useRoute((route) => (route.screen === 'run' ? route.table : undefined));
  // Ignore the lesson's place in the course while editing, because the editor may be playing a modified copy.
  const place = scene === null || screen === 'editor' ? null : placeOf(scene.id);
  const back =
    table === undefined
      ? (backToTour(place) ?? listOf(place, { screen }))
      : linkTo(teachersPageName(table), { screen: 'teachers', page: table });
  return (
    <LearnBar
      back={back}
      group={place === null ? undefined : placeLabel(place)}
      title={scene === null ? '' : sceneTitle(scene)}
      share={screen !== 'task'}
    >
      <HistoriesMenu short={phone} />
    </LearnBar>
  );
}
