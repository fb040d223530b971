// The teacher's sentence that came with a class link, until its question is answered.

import { useScene } from '../world/scene-store.ts';

export function LinkNote() {
  const { note, steps } = useScene();
  if (note === null || steps.length > note.until) return null;
  return (
    <div className="lesson-rule teacher-note">
      <small>From your teacher</small>
      {note.text}
    </div>
  );
}
