// The ⋯ menu of a phone's bar that has no room for the buttons of the language and the theme.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Menu, MenuItem } from '../../components/menu.tsx';
import { chooseLanguage, otherLanguages } from '../../platform/language.ts';
import { setTheme, useViewer } from '../../state/selection/viewer-store.ts';

/** `children` are further entries. */
export function LookMenu({ children }: { readonly children?: ReactNode }): ReactNode {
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
