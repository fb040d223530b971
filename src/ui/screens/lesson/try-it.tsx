// The “Try it” box below a step's text. It says what the reader can drag, and offers a way back to the lesson's run.

import { t } from '../../../language/translate.ts';
import { isFigure, resolveView } from '../../../projections/pictures/views/names.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { tryWords } from '../../state/lesson/try-words.ts';
import { pictureShown, useScene } from '../../state/lesson/scene-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { useRoute } from '../../navigation/navigate.ts';

export function TryIt() {
  const words = useScene(tryWords);
  const { steps, moves, isAchieved } = useScene();
  const view = useView();
  const hasHandles = useScene((state) => resolveView(pictureShown(state)).handles !== undefined);
  const hasTools = useRoute((route) => route.tools === true);
  const canDrag = hasHandles ? !hasTools : isFigure(view);
  if (words === null || !canDrag) return null;
  return (
    <div className="lesson-rule lesson-try" data-achieved={isAchieved || undefined}>
      <small>
        {isAchieved && <Icon name="check" />}
        {isAchieved ? t('You did it') : t('Try it')}
      </small>
      {words}
      {moves.length > 0 && (
        <Button look="link" onClick={() => backTo(steps.length)}>
          {t('Back to the lesson’s run')}
        </Button>
      )}
    </div>
  );
}
