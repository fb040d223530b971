// An entry of a menu, as a button beside others.

import { Button } from '../../kit/button.tsx';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { useLive } from '../../world/live.ts';
import type { MenuEntry } from '../../actions/menu-entry.ts';
import { setViewer } from '../../viewer/viewer-store.ts';
import { give } from './touch.ts';

export function EntryButton({ entry, className }: { entry: MenuEntry; className?: string }) {
  const live = useLive();
  const choose = (): void => {
    if (entry.whatIf !== undefined) openWhatIf(live.session, entry.whatIf);
    else if (entry.shows !== undefined) setViewer(entry.shows);
    else give(live, entry.commands);
  };
  return (
    <Button
      look="small"
      className={className}
      icon={entry.icon}
      disabled={(entry.why ?? null) !== null}
      title={entry.why ?? undefined}
      onClick={choose}
    >
      {entry.word}
    </Button>
  );
}
