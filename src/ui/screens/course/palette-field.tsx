// The field that opens the palette. It is a button, because the typing happens in the palette's own line.

import { Icon, type IconName } from '../../components/icon.tsx';
import { openPalette } from '../../state/selection/palette-store.ts';

interface Props {
  readonly icon: IconName;
  readonly words: string;
  readonly shortcut: string;
}

export const PaletteField = ({ icon, words, shortcut }: Props) => (
  <button type="button" className="palette-field" onClick={() => openPalette()}>
    <Icon name={icon} />
    <span className="ellipsis">{words}</span>
    <kbd className="key" aria-hidden="true">
      {shortcut}
    </kbd>
  </button>
);
