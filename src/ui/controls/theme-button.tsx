// Switches between the light and the dark theme.

import { Button } from '../kit/button.tsx';
import { setTheme, useViewer } from '../viewer/viewer-store.ts';

export function ThemeButton() {
  const dark = useViewer((viewer) => viewer.theme === 'dark');
  return (
    <Button
      look="bare"
      icon={dark ? 'sun' : 'moon'}
      hint={dark ? 'Light' : 'Dark'}
      shortcut="Shift D"
      aria-label={dark ? 'Light theme' : 'Dark theme'}
      onClick={() => setTheme(dark ? 'light' : 'dark')}
    />
  );
}
