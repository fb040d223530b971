// The bar above the workbench: the cluster and the course, the views, and the state of the rules.

import { t } from '../../../language/translate.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import { HistoriesMenu } from '../../controls/histories/histories-menu.tsx';
import { InvariantsChip } from '../../controls/raft/invariants-chip.tsx';
import { ThemeButton } from '../../controls/theme-button.tsx';
import { Button } from '../../kit/button.tsx';
import { Logo } from '../../kit/icon.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { CloseTools } from '../../lessons/learn/close-tools.tsx';
import { openHelp, openList, setMode } from '../../navigation/navigate.ts';
import { openPalette } from '../../viewer/palette-store.ts';
import { useInScene } from '../../world/scene-store.ts';
import { ClusterMenu } from '../clusters/cluster-menu.tsx';
import { PhoneMenu } from './phone-menu.tsx';
import { ViewMenu, ViewTabs } from './view-tabs.tsx';

export const BenchBar = () => (useScreenKind().phone ? <PhoneBar /> : <DeskBar />);

/** The logo shows the same cluster without the tools. */
function Home() {
  const isInScene = useInScene();
  return (
    <h1 className="bench-home">
      <Button
        look="plain"
        hint={isInScene ? t('Show the lesson without tools') : t('Show the first screen')}
        onClick={() => (isInScene ? setMode({ tools: false }) : chooseScreen('first'))}
      >
        <Logo />
        <span className="top-name">Loom</span>
      </Button>
    </h1>
  );
}

function DeskBar() {
  const { narrow: isNarrow } = useScreenKind();
  return (
    <header className="top-bar bench-bar">
      <div className="top-left">
        <Home />
        <span className="top-line" aria-hidden="true" />
        <ClusterMenu />
        <HistoriesMenu short={isNarrow} />
        <Button look="plain" icon="book" onClick={openList}>
          {t('Course')}
        </Button>
      </div>
      <ViewTabs />
      <div className="top-right">
        <InvariantsChip short={isNarrow} />
        <ThemeButton />
        <Button
          look={isNarrow ? 'bare' : 'plain'}
          icon="help"
          aria-label={t('Help')}
          onClick={() => openHelp()}
        >
          {!isNarrow && t('Help')}
        </Button>
      </div>
    </header>
  );
}

function PhoneBar() {
  const isInScene = useInScene();
  return (
    <header className="top-bar bench-bar">
      <div className="top-left">
        {isInScene ? <CloseTools inBar /> : <Home />}
        <ViewMenu />
        <HistoriesMenu short />
      </div>
      <div className="top-right">
        <InvariantsChip short />
        <Button
          look="bare"
          icon="search"
          aria-label={t('Search or type a command')}
          onClick={() => openPalette()}
        />
        <PhoneMenu />
      </div>
    </header>
  );
}
