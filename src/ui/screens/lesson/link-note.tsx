// Shows the teacher's note from a class link until its question is answered.

import { useScene } from '../../state/lesson/scene-store.ts';
import { t } from '../../../language/translate.ts';

export function LinkNote() {
  const { note, steps } = useScene();
  if (note === null || steps.length > note.until) return null;
  return (
    <div className="lesson-rule teacher-note">
      <small>{t('From your teacher')}</small>
      {note.text}
    </div>
  );
}
