// The workbench's top bar: the cluster menu, the course link, the view tabs, the active faults, search and sharing.

import { t } from '../../../language/translate.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import { HistoriesMenu } from '../../panels/histories/histories-menu.tsx';
import { LanguageButton } from '../../panels/top-bar/language-button.tsx';
import { InvariantsChip } from '../../panels/rules/invariants-chip.tsx';
import { ThemeButton } from '../../panels/top-bar/theme-button.tsx';
import { Button } from '../../components/button.tsx';
import { Logo, type IconName } from '../../components/icon.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { CloseTools } from '../bars/close-tools.tsx';
import { openHelp, openList, setMode, useRoute } from '../../navigation/navigate.ts';
import { openPalette } from '../../state/selection/palette-store.ts';
import { useInScene, useScene } from '../../state/lesson/scene-store.ts';
import { ClusterMenu } from '../../panels/clusters/cluster-menu.tsx';
import { startPresenting } from '../../actions/lesson/presentation.ts';
import { withCommandKey } from '../../navigation/keys.ts';
import { ActionMenu } from '../../panels/action-bar/action-menu.tsx';
import { FaultMenu } from '../../panels/top-bar/fault-menu.tsx';
import { PhoneMenu } from './phone-menu.tsx';
import { ViewMenu, ViewTabs } from './view-tabs.tsx';

export const BenchBar = () => (useScreenKind().phone ? <PhoneBar /> : <DesktopBar />);

/** The logo button, which shows the same cluster without the tools. */
function HomeButton() {
  const isInScene = useInScene();
  return (
    <h1 className="bench-home">
      <Button
        look="plain"
        hint={isInScene ? t('Show the lesson without tools') : t('Show the first screen')}
        onClick={() => (isInScene ? setMode({ tools: false }) : chooseScreen('first'))}
      >
        <Logo />
        {/* Untranslated: This is the product name. */}
        <span className="top-name">Loom</span>
      </Button>
    </h1>
  );
}

/** For a run opened from a chart, puzzle or schedule, returns that screen's name and the label of the back button. */
function useOrigin(): readonly [name: string, back: string] {
  const from = useRoute((route) => route.screen === 'watch' && route.from.screen);
  if (from === 'puzzle') return [t('Puzzle'), t('Back to the puzzle')];
  if (from === 'schedule') return [t('Schedule'), t('Back to the schedule')];
  return [t('Chart'), t('Back to the chart')];
}

function DesktopBar() {
  const { narrow: isNarrow } = useScreenKind();
  const watched = useScene((state) => state.watched);
  const [origin, backWords] = useOrigin();
  const isChallenge = useScene(({ scene }) => (scene?.challenge ?? null) !== null);
  const labeled = (icon: IconName, label: string) =>
    isNarrow ? { look: 'bare', icon, 'aria-label': label } : { look: 'plain', children: label };
  return (
    <header className="top-bar bench-bar">
      <div className="top-left">
        <HomeButton />
        <span className="top-line" aria-hidden="true" />
        {watched !== null && (
          <Button look="plain" icon="left" aria-label={backWords} onClick={watched.leave}>
            {origin}
          </Button>
        )}
        <ClusterMenu />
        <HistoriesMenu short={isNarrow} />
        {watched === null && <Button {...labeled('book', t('Course'))} onClick={openList} />}
      </div>
      <ViewTabs />
      <div className="top-right">
        <FaultMenu />
        <InvariantsChip short={isNarrow} />
        <Button
          {...labeled('search', t('Search'))}
          aria-label={t('Search or type a command')}
          hint={t('Search or type a command')}
          shortcut={withCommandKey('K')}
          onClick={() => openPalette()}
        />
        <ActionMenu menu="share" align="end" opener={<Button {...labeled('link', t('Share'))} />} />
        {!isChallenge && (
          <Button {...labeled('stage', t('Present'))} onClick={() => startPresenting()} />
        )}
        <Button
          {...labeled('help', t('Help'))}
          aria-label={t('Help')}
          aria-keyshortcuts="?"
          hint={t('Press ? for the keyboard shortcuts, and then / to search the manual')}
          onClick={() => openHelp()}
        >
          {isNarrow ? undefined : (
            <>
              {t('Help')} <kbd className="key">?</kbd>
            </>
          )}
        </Button>
        <LanguageButton />
        <ThemeButton />
      </div>
    </header>
  );
}

/** The only exit button in a phone's top bar. Where it leads depends on how the workbench was opened. */
function ExitButton() {
  const isInScene = useInScene();
  const [, backWords] = useOrigin();
  const watched = useScene((state) => state.watched);
  if (watched === null) return isInScene ? <CloseTools inBar /> : <HomeButton />;
  return <Button look="bare" icon="left" aria-label={backWords} onClick={watched.leave} />;
}

function PhoneBar() {
  return (
    <header className="top-bar bench-bar">
      <div className="top-left">
        <ExitButton />
        <ViewMenu />
        <HistoriesMenu short />
      </div>
      <div className="top-right">
        <FaultMenu />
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
