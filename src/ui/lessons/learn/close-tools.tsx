// The way back from all tools to the picture of a lesson.

import { setViewer, useViewer } from '../../session/viewer-store.ts';

export function CloseTools() {
  const tools = useViewer((viewer) => viewer.lessonTools);
  if (!tools) return null;
  return (
    <button type="button" className="lesson-link" onClick={() => setViewer({ lessonTools: false })}>
      Close the tools
    </button>
  );
}
