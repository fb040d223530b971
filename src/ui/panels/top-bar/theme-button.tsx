// Switches between the light and the dark theme.

import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { setTheme, useViewer } from '../../state/selection/viewer-store.ts';

export function ThemeButton() {
  const dark = useViewer((viewer) => viewer.theme === 'dark');
  return (
    <Button
      look="bare"
      icon={dark ? 'sun' : 'moon'}
      hint={dark ? t('Light') : t('Dark')}
      // Untranslated: this is a keyboard shortcut.
      shortcut="Shift D"
      aria-label={dark ? t('Light theme') : t('Dark theme')}
      onClick={() => setTheme(dark ? 'light' : 'dark')}
    />
  );
}
