// The button that takes the place of Next after a lesson's last step.

import { SCENES, TRACKS } from '../../../lessons/catalogue.ts';
import { Icon } from '../../kit/icon.tsx';
import { navigate, openList, useRoute } from '../../navigation/navigate.ts';

export function LessonEnd({ id, look }: { id: string; look: string }) {
  const isThis = (scene: { readonly id: string }): boolean => scene.id === id;
  const homework = useRoute(({ screen }) => screen === 'task');
  // A lesson of one's own is in no order, and neither is a task of an assignment.
  const order = [SCENES, ...TRACKS.map(({ scenes }) => scenes)].find((each) => each.some(isThis));
  const next = homework ? undefined : order?.[order.findIndex(isThis) + 1];
  return (
    <button
      type="button"
      className={look}
      onClick={() =>
        next === undefined ? openList() : navigate({ screen: 'scene', source: next.id })
      }
    >
      <strong>{homework ? 'All tasks' : next === undefined ? 'All lessons' : 'Next lesson'}</strong>
      <Icon name="right" />
    </button>
  );
}
