// Renders the ⋯ menu with the language and theme options. It is for phones, whose top bar has no space for those buttons.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { chooseLanguage, otherLanguages } from '../../platform/language.ts';
import { setTheme, useViewer } from '../../state/selection/viewer-store.ts';

/** `children` are additional menu entries. */
export function AppearanceMenu({ children }: { readonly children?: ReactNode }): ReactNode {
  const isDark = useViewer((viewer) => viewer.theme === 'dark');
  return (
    <Menu align="end" opener={<Button look="bare" icon="more" aria-label={t('Menu')} />}>
      {otherLanguages().map(({ code, name }) => (
        <MenuItem key={code} icon="language" onSelect={() => void chooseLanguage(code)}>
          <span lang={code}>{name}</span>
        </MenuItem>
      ))}
      <MenuItem icon={isDark ? 'sun' : 'moon'} onSelect={() => setTheme(isDark ? 'light' : 'dark')}>
        {isDark ? t('Light theme') : t('Dark theme')}
      </MenuItem>
      {children}
    </Menu>
  );
}
