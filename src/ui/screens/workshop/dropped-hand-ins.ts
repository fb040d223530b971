// Sends students' files to the gradebook when they are dropped on a workshop slide outside the class review. Otherwise
// the page would open them and show their names on the projector.

import type { Assignment } from '../../../grading/assignment.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { sourcesOfDrop } from '../gradebook/dropped-files.ts';
import { addSources, adoptAssignment } from '../gradebook/gradebook-store.ts';

/** Accepts dropped files until the returned function is called. */
export function listenForHandIns(assignment: Assignment): () => void {
  const onDrop = (event: DragEvent): void => {
    const data = event.dataTransfer;
    if (data === null || data.files.length === 0) return;
    event.preventDefault();
    adoptAssignment(assignment);
    addSources(sourcesOfDrop(data)).catch(reportFailure);
  };
  document.addEventListener('drop', onDrop);
  return () => document.removeEventListener('drop', onDrop);
}
