// Sends files that are dropped before or after the review to the gradebook. Otherwise the page would try to open such a
// file, and show its name to the room.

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
