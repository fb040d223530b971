// The top bar: the house's name, the cluster's menu, the view, the theme, help.

import type { ReactNode } from 'react';
import { isKeyPicture } from '../../scenes/scene-format.ts';
import { Button } from '../kit/button.tsx';
import { Logo } from '../kit/icon.tsx';
import { openHelp, openList } from '../navigation/navigate.ts';
import { ClusterMenu } from './clusters/cluster-menu.tsx';
import { HistoriesMenu } from '../controls/histories/histories-menu.tsx';
import { InvariantsChip } from '../controls/raft/invariants-chip.tsx';
import { useInScene } from '../world/scene-store.ts';
import { mapViewNow, useManyRegions, useView } from '../world/use-view.ts';
import { setViewer } from '../viewer/viewer-store.ts';
import { useScreenKind } from '../kit/use-size.ts';
import { Hint } from '../kit/hint.tsx';
import { ShareButton } from '../controls/share.tsx';
import { ExportMenu } from '../views/spacetime/export-menu.tsx';
import { ThemeButton } from '../controls/theme-button.tsx';

export function TopBar({ phone, children }: { phone: boolean; children?: ReactNode }) {
  const scene = useInScene();
  const { drawer } = useScreenKind();
  return (
    <header className="top-bar">
      <div className="top-left">
        <Logo />
        <h1 className="top-name">Loom</h1>
        <span className="top-line" aria-hidden="true" />
        {!scene && <ClusterMenu />}
        <HistoriesMenu short={phone} />
        <Button look={phone ? 'bare' : 'plain'} icon="book" aria-label="Lessons" onClick={openList}>
          {!phone && 'Lessons'}
        </Button>
        {children}
      </div>
      {!phone && <Views />}
      <div className="top-right">
        <InvariantsChip short={phone || drawer} />
        {!phone && <ShareButton />}
        {!phone && <ExportMenu brief />}
        <ThemeButton />
        <Button
          look={phone ? 'bare' : 'plain'}
          icon="help"
          aria-label="Help"
          onClick={() => openHelp()}
        >
          {!phone && 'Help'}
        </Button>
      </div>
    </header>
  );
}

const VIEWS = [
  { view: 'ring', word: 'Ring', means: 'One Region as a circle' },
  { view: 'weave', word: 'Weave', means: 'All Regions by store' },
  { view: 'chronicle', word: 'Chronicle', means: 'Every version of every key, and one read' },
  { view: 'map', word: 'Map', means: 'All keys in order, with their Regions and versions' },
  {
    view: 'spacetime',
    word: 'Space-time',
    means: 'Messages over time, and what had to happen first',
  },
] as const;

function Views() {
  const current = useView();
  const shown = isKeyPicture(current) ? 'map' : current;
  const many = useManyRegions();
  return (
    <nav className="top-views" aria-label="Views">
      {VIEWS.map(({ view, word, means }, i) => (
        <Hint key={view} words={means} shortcut={`Alt ${i + 1}`}>
          <button
            type="button"
            className="top-view"
            aria-current={view === shown ? 'page' : undefined}
            // With one Region the Weave is a single column: it is there, and nothing leads to it by itself.
            data-quiet={view === 'weave' && !many}
            onClick={() => setViewer({ view: view === 'map' ? mapViewNow() : view })}
          >
            {word}
          </button>
        </Hint>
      ))}
    </nav>
  );
}
