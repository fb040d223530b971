// The resizable drawer below the workbench's picture, which shows the links between the nodes.

import { useRef, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import { CloseButton } from '../../components/close-button.tsx';
import { useDrag } from '../../components/use-drag.ts';
import { typeScale, useScreenKind } from '../../components/use-size.ts';
import { useGesture } from '../../panels/action-bar/use-picture-gestures.ts';
import { LinkSquares } from '../../panels/links/link-squares.tsx';
import { usePalette } from '../../state/selection/palette-store.ts';
import { toggleDrawer, useCoveringSelection, usePanels } from '../../state/selection/panels.ts';
import { Loading } from '../../components/loading.tsx';

const DEFAULT_HEIGHT = 280;
const MIN_HEIGHT = 120;
const KEY_STEP = 24;
const HEIGHT_CHANGES: Readonly<Record<string, number>> = {
  ArrowUp: KEY_STEP,
  ArrowDown: -KEY_STEP,
};

export function Drawer() {
  const { phone } = useScreenKind();
  const isOpen = usePanels(({ isDrawerOpen }) => isDrawerOpen);
  const height = usePanels(({ drawerHeight }) => drawerHeight ?? DEFAULT_HEIGHT);
  const isCovered = useCoveringSelection() !== null;
  const isTapping = useGesture((gesture) => gesture.isTapping);
  const isSheetOpen = usePanels((panels) => panels.isSheetOpen) || (isCovered && !isTapping);
  const isPaletteOpen = usePalette(({ opened }) => opened !== null);
  const ref = useRef<HTMLDivElement>(null);
  // The style sheet reserves space for the picture, so the actual height may be less than the stored one.
  const box = () => ref.current?.getBoundingClientRect() ?? new DOMRect();
  const resize = (pixels: number): void =>
    usePanels.setState({ drawerHeight: Math.max(MIN_HEIGHT, Math.round(pixels / typeScale())) });
  const drag = useDrag({ onMove: ({ clientY }) => resize(box().bottom - clientY) });
  // On a phone, hide the drawer while the sheet or palette is open.
  if (!isOpen || (phone && (isSheetOpen || isPaletteOpen))) return null;
  const onKeyDown = (event: KeyboardEvent): void => {
    const change = HEIGHT_CHANGES[event.key];
    if (change === undefined) return;
    event.preventDefault();
    resize(box().height + change);
  };
  return (
    <div className="drawer" ref={ref} style={{ flexBasis: `calc(${height} * var(--px))` }}>
      <div
        className="drawer-edge"
        role="separator"
        tabIndex={0}
        aria-label={t('Height of the drawer')}
        aria-valuenow={height}
        aria-valuemin={MIN_HEIGHT}
        aria-valuemax={Math.max(height, innerHeight)}
        onPointerDown={drag}
        onKeyDown={onKeyDown}
        onDoubleClick={() => usePanels.setState({ drawerHeight: null })}
      />
      <Loading>
        <section className="drawer-body" aria-label={t('Links')}>
          <header className="drawer-head">
            <h2>{t('Links')}</h2>
            <p className="ellipsis">{t('messages per second')}</p>
            <CloseButton closes={t('Close the links')} onClose={toggleDrawer} />
          </header>
          <LinkSquares />
        </section>
      </Loading>
    </div>
  );
}
