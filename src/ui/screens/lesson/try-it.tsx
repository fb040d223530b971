// Below a step's words: what there is to hold, and the way back once it has been moved.

import { t } from '../../../language/translate.ts';
import { sayText } from '../../../scenes/scene-words.ts';
import { isFigure, named } from '../../../projections/pictures/views/names.ts';
import { backTo } from '../../actions/lesson/scene-player.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';
import { pictureShown, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { useRoute } from '../../navigation/navigate.ts';

export function TryIt() {
  const tried = useScene(tryShown);
  const { steps, moves } = useScene();
  const textOf = useSceneText();
  const view = useView();
  const hasPower = useScene((state) => named(pictureShown(state)).hasPower === true);
  const hasTools = useRoute((route) => route.tools === true);
  if (tried === null || !(hasPower ? !hasTools : isFigure(view))) return null;
  return (
    <div className="lesson-rule lesson-try">
      <small>{t('Try it')}</small>
      {sayText(textOf(tried.say), steps.at(-1)?.bound ?? {})}
      {moves.length > 0 && (
        <button type="button" className="lesson-link" onClick={() => backTo(steps.length)}>
          {t('Back to the lesson’s run')}
        </button>
      )}
    </div>
  );
}
