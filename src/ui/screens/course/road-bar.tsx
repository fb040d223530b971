// Renders the top bar of the course map, and of the pages that it links to.

import { t } from '../../../language/translate.ts';
import { chooseScreen, openWorkbench } from '../../actions/cluster-screen.ts';
import { LanguageButton } from '../../panels/top-bar/language-button.tsx';
import { AppearanceMenu } from '../../panels/top-bar/appearance-menu.tsx';
import { ThemeButton } from '../../panels/top-bar/theme-button.tsx';
import { Button } from '../../components/button.tsx';
import { Icon, Logo } from '../../components/icon.tsx';
import { MenuItem } from '../../components/menu.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { openHelp, openList } from '../../navigation/navigate.ts';
import { openPalette } from '../../state/selection/palette-store.ts';

export function RoadBar({ isLandingPage }: { readonly isLandingPage: boolean }) {
  const { phone } = useScreenKind();
  return (
    <header className="top-bar road-bar">
      <div className="top-left">
        {!(phone && isLandingPage) && (
          <Button
            look="plain"
            className="road-home"
            hint={t('Show the first screen')}
            onClick={() => chooseScreen('first')}
          >
            <Logo />
            {/* Untranslated: this is the product's name. */}
            <span>Loom</span>
          </Button>
        )}
        {isLandingPage && (
          <Button look="plain" icon="left" onClick={openList}>
            {t('Course')}
          </Button>
        )}
        {!isLandingPage && !phone && <span className="road-name">{t('Course')}</span>}
      </div>
      {!phone && <PaletteField />}
      <div className="top-right">
        <Button look="plain" icon="panels" onClick={openWorkbench}>
          {t('Workbench')}
        </Button>
        {phone ? (
          <>
            <Button
              look="bare"
              icon="search"
              aria-label={t('Search')}
              onClick={() => openPalette()}
            />
            <AppearanceMenu>
              <MenuItem icon="help" onSelect={() => openHelp()}>
                {t('Help')}
              </MenuItem>
            </AppearanceMenu>
          </>
        ) : (
          <>
            <LanguageButton />
            <ThemeButton />
            <Button look="plain" icon="help" onClick={() => openHelp()}>
              {t('Help')}
            </Button>
          </>
        )}
      </div>
    </header>
  );
}

/** The search field that opens the palette. It is really a button, because typing happens in the palette's own input. */
const PaletteField = () => (
  <button type="button" className="palette-field" onClick={() => openPalette()}>
    <Icon name="search" />
    <span className="ellipsis">{t('Search a question or a word, such as “lease”')}</span>
    <kbd className="key" aria-hidden="true">
      /
    </kbd>
  </button>
);
