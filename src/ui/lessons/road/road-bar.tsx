// The bar above the road and its two doors.

import { t } from '../../../language/translate.ts';
import { chooseScreen, openWorkbench } from '../../actions/cluster-screen.ts';
import { PaletteField } from '../../controls/palette-field.tsx';
import { ThemeButton } from '../../controls/theme-button.tsx';
import { Button } from '../../kit/button.tsx';
import { Logo } from '../../kit/icon.tsx';
import { Menu, MenuItem } from '../../kit/menu.tsx';
import { useScreenKind } from '../../kit/use-size.ts';
import { openHelp, openList } from '../../navigation/navigate.ts';
import { openPalette } from '../../viewer/palette-store.ts';
import { setTheme, useViewer } from '../../viewer/viewer-store.ts';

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
  const isDark = useViewer((viewer) => viewer.theme === 'dark');
  return (
    <>
      <Button look="bare" icon="search" aria-label={t('Search')} onClick={() => openPalette()} />
      <Menu align="end" opener={<Button look="bare" icon="more" aria-label={t('Menu')} />}>
        <MenuItem
          icon={isDark ? 'sun' : 'moon'}
          onSelect={() => setTheme(isDark ? 'light' : 'dark')}
        >
          {isDark ? t('Light theme') : t('Dark theme')}
        </MenuItem>
        <MenuItem icon="help" onSelect={() => openHelp()}>
          {t('Help')}
        </MenuItem>
      </Menu>
    </>
  );
}
