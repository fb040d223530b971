// The bar above the workbench: the cluster and the course, the views, and the state of the rules.

import { t } from '../../../language/translate.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import { ActionItems } from '../../controls/actions/action-menu.tsx';
import { HistoriesMenu } from '../../controls/histories/histories-menu.tsx';
import { InvariantsChip } from '../../controls/raft/invariants-chip.tsx';
import { ThemeButton } from '../../controls/theme-button.tsx';
import { Button } from '../../kit/button.tsx';
import { Logo } from '../../kit/icon.tsx';
import { Menu, MenuLine, SubMenu } from '../../kit/menu.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { CloseTools } from '../../lessons/learn/close-tools.tsx';
import { openHelp, openList, setMode } from '../../navigation/navigate.ts';
import { openPalette } from '../../viewer/palette-store.ts';
import { useSessionState } from '../../world/live.ts';
import { useInScene } from '../../world/scene-store.ts';
import { ClusterMenu } from '../clusters/cluster-menu.tsx';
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
  const { cluster } = useSessionState();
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
        <Menu align="end" opener={<Button look="bare" icon="more" aria-label={t('Menu')} />}>
          <SubMenu icon="disk" word={(isInScene ? null : cluster?.name) ?? t('Cluster')}>
            <ActionItems menu="cluster" />
          </SubMenu>
          <SubMenu icon="panels" word={t('Panels')}>
            <ActionItems menu="panels" />
          </SubMenu>
          <MenuLine />
          <ActionItems menu="page" />
        </Menu>
      </div>
    </header>
  );
}
