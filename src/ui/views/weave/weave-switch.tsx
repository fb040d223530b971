// Two pictures of the same cluster: its replicas by store, its transactions by time.

import { Button } from '../../kit/button.tsx';
import { setViewer, useViewer, type WeaveShows } from '../../viewer/viewer-store.ts';

const PICTURES: readonly (readonly [WeaveShows, string, string])[] = [
  ['stores', 'Stores', 'Show the replicas of all Regions, by store'],
  ['transactions', 'Transactions', 'Show transactions step by step, and who waits for whom'],
];

export function WeaveSwitch() {
  const shown = useViewer((viewer) => viewer.weaveShows);
  return (
    <div className="weave-switch" role="group" aria-label="What the Weave shows">
      {PICTURES.map(([picture, word, hint]) => (
        <Button
          key={picture}
          look="small"
          hint={hint}
          shortcut="Shift T"
          aria-pressed={picture === shown}
          onClick={() => setViewer({ weaveShows: picture })}
        >
          {word}
        </Button>
      ))}
    </div>
  );
}
