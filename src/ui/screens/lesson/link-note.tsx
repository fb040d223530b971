// Shows the note that a teacher attached to a lesson link, until the linked question is answered.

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
