// Opens an assignment or its hand-in from the page's address, or the assignment of a SCORM package.

import { setViewer } from '../session/viewer-store.ts';

/** `packaged`: the assignment that this page carries. */
export async function openCourseAddress(packaged: string | undefined): Promise<void> {
  const { search, hash } = location;
  if (packaged !== undefined || hash.startsWith('#a=')) {
    const { openHomework } = await import('./homework/homework-store.ts');
    const done = openHomework(packaged ?? hash.slice('#a='.length), packaged !== undefined);
    if (!done.ok) setViewer({ refusedFile: { name: 'this assignment', reason: done.reason } });
    return;
  }
  const { addLink } = await import('./gradebook/gradebook-store.ts');
  setViewer({ teaching: 'gradebook', homework: false });
  await addLink(search, hash);
}
