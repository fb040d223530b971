// Opens a recording, a script or an experiment that is dropped on the page.

import { useEffect } from 'react';
import { t } from '../../language/translate.ts';
import { openFile } from '../actions/cluster-files.ts';
import { kindOf, type Route } from '../navigation/route.ts';
import { useLive, type Live } from '../state/cluster/live.ts';
import { showNotice } from '../platform/notices.ts';

const openExperiment = async (_: Live, file: File): Promise<void> =>
  (await import('../actions/open-experiment.ts')).openExperimentFile(file);

/** The screens of the cluster take every kind of file, and an experiment's screen takes another experiment. */
function openerOn(route: Route): typeof openFile | null {
  if (kindOf(route) === 'cluster') return openFile;
  return route.screen === 'experiment' ? openExperiment : null;
}

export function useDroppedFile(route: Route): void {
  const open = openerOn(route);
  const live = useLive();
  useEffect(() => {
    if (open === null) return undefined;
    const onDrag = (event: DragEvent): void => {
      // Untranslated: this is the browser’s name for a type of data.
      if (event.dataTransfer?.types.includes('Files') !== true) return;
      // Otherwise the browser would show the file in place of Loom.
      event.preventDefault();
      const [file, another] = event.type === 'drop' ? event.dataTransfer.files : [];
      if (another !== undefined)
        showNotice({
          topic: 'file',
          text: t('Loom opens one recording at a time. Drop a single file.'),
        });
      else if (file !== undefined) void open(live, file);
    };
    const stop = new AbortController();
    for (const type of ['dragover', 'drop'] as const)
      addEventListener(type, onDrag, { signal: stop.signal });
    return () => stop.abort();
  }, [open, live]);
}
