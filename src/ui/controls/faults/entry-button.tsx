// An entry of a menu, as a button beside others.

import { Button } from '../../kit/button.tsx';
import { useLive } from '../../session/live.ts';
import type { MenuEntry } from '../../session/menu-entry.ts';
import { setViewer } from '../../session/viewer-store.ts';
import { give } from './touch.ts';

export function EntryButton({ entry, className }: { entry: MenuEntry; className?: string }) {
  const live = useLive();
  return (
    <Button
      look="small"
      className={className}
      icon={entry.icon}
      disabled={(entry.why ?? null) !== null}
      title={entry.why ?? undefined}
      onClick={() =>
        entry.shows === undefined ? give(live, entry.commands) : setViewer(entry.shows)
      }
    >
      {entry.word}
    </Button>
  );
}
