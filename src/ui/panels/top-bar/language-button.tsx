// Switches to the other language or, if there are more than two, lists them in the palette.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { chooseLanguage, otherLanguages } from '../../platform/language.ts';
import { openPalette } from '../../state/selection/palette-store.ts';

/** The button that was pressed by keyboard. Changing the language remounts it, so its replacement takes the focus. */
let pressed: Element | null = null;

function takeFocus(button: HTMLButtonElement | null): void {
  if (button === null || pressed === null || pressed.isConnected) return;
  pressed = null;
  button.focus();
}

export function LanguageButton(): ReactNode {
  const [other, ...more] = otherLanguages();
  if (other === undefined) return null;
  if (more.length > 0) {
    // Untranslated: this palette keyword matches the language actions whatever the current language is.
    const list = (): void => openPalette('Language');
    return <Button look="bare" icon="language" hint={t('Language')} onClick={list} />;
  }
  return (
    <Button
      look="bare"
      icon="language"
      hint={other.name}
      lang={other.code}
      ref={takeFocus}
      onClick={({ currentTarget }) => {
        pressed = currentTarget.matches(':focus-visible') ? currentTarget : null;
        void chooseLanguage(other.code);
      }}
    />
  );
}
