// The bar above the road and its two doors.

import { t } from '../../../language/translate.ts';
import { chooseScreen, openWorkbench } from '../../actions/cluster-screen.ts';
import { LanguageButton } from '../../controls/language-button.tsx';
import { LookMenu } from '../../controls/look-menu.tsx';
import { PaletteField } from '../../controls/palette-field.tsx';
import { ThemeButton } from '../../controls/theme-button.tsx';
import { Button } from '../../kit/button.tsx';
import { Logo } from '../../kit/icon.tsx';
import { MenuItem } from '../../kit/menu.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { openHelp, openList } from '../../navigation/navigate.ts';
import { openPalette } from '../../viewer/palette-store.ts';

export function RoadBar({ isDoor = false }: { readonly isDoor?: boolean }) {
  const { phone } = useScreenKind();
  return (
    <header className="top-bar road-bar">
      <div className="top-left">
        {!(phone && isDoor) && (
          <Button
            look="plain"
            className="road-home"
            hint={t('Show the first screen')}
            onClick={() => chooseScreen('first')}
          >
            <Logo />
            {/* Untranslated: This is the product's name. */}
            <span>Loom</span>
          </Button>
        )}
        {isDoor ? (
          <Button look="plain" icon="left" onClick={openList}>
            {t('Course')}
          </Button>
        ) : (
          !phone && <span className="road-name">{t('Course')}</span>
        )}
      </div>
      {!phone && (
        <PaletteField
          icon="search"
          words={t('Search a question or a word, such as “lease”')}
          shortcut="/"
        />
      )}
      <div className="top-right">
        <Button look="plain" icon="panels" onClick={openWorkbench}>
          {t('Workbench')}
        </Button>
        {phone ? (
          <PhoneButtons />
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

function PhoneButtons() {
  return (
    <>
      <Button look="bare" icon="search" aria-label={t('Search')} onClick={() => openPalette()} />
      <LookMenu>
        <MenuItem icon="help" onSelect={() => openHelp()}>
          {t('Help')}
        </MenuItem>
      </LookMenu>
    </>
  );
}
