// The bar above the workbench: the cluster and the course, the views, and the state of the rules.

import { t } from '../../../language/translate.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import { HistoriesMenu } from '../../panels/histories/histories-menu.tsx';
import { LanguageButton } from '../../panels/top-bar/language-button.tsx';
import { InvariantsChip } from '../../panels/rules/invariants-chip.tsx';
import { ThemeButton } from '../../panels/top-bar/theme-button.tsx';
import { Button } from '../../components/button.tsx';
import { Logo } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { CloseTools } from '../bars/close-tools.tsx';
import { openHelp, openList, setMode } from '../../navigation/navigate.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { ClusterMenu } from '../../panels/clusters/cluster-menu.tsx';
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
        {/* Untranslated: it is a name. */}
        <span className="top-name">Loom</span>
      </Button>
    </h1>
  );
}

function DeskBar() {
  const { narrow: isNarrow } = useScreenKind();
  const watched = useScene((state) => state.watched);
  return (
    <header className="top-bar bench-bar">
      <div className="top-left">
        <Home />
        <span className="top-line" aria-hidden="true" />
        {watched !== null && (
          <Button
            look="plain"
            icon="left"
            aria-label={t('Back to the chart')}
            onClick={watched.leave}
          >
            {t('Chart')}
          </Button>
        )}
        <ClusterMenu />
        <HistoriesMenu short={isNarrow} />
        {watched === null && (
          <Button look="plain" icon="book" onClick={openList}>
            {t('Course')}
          </Button>
        )}
      </div>
      <ViewTabs />
      <div className="top-right">
        <InvariantsChip short={isNarrow} />
        <LanguageButton />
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

/** A phone has room for only one way out. */
function WayOut() {
  const isInScene = useInScene();
  const watched = useScene((state) => state.watched);
  if (watched === null) return isInScene ? <CloseTools inBar /> : <Home />;
  return (
    <Button look="bare" icon="left" aria-label={t('Back to the chart')} onClick={watched.leave} />
  );
}

function PhoneBar() {
  return (
    <header className="top-bar bench-bar">
      <div className="top-left">
        <WayOut />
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
