// What the drawer below the picture holds.

import { LinkSquares } from '../controls/faults/link-squares.tsx';
import { typeScale, useSize } from '../kit/use-size.ts';
import { LogView } from '../views/logs/log-view.tsx';

export function LogsPart() {
  const [ref, size] = useSize<HTMLElement>();
  return (
    <section className="drawer-part" data-part="logs" ref={ref}>
      {size !== null && (
        <LogView width={size.width / typeScale()} height={size.height / typeScale()} />
      )}
    </section>
  );
}

export const LinksPart = () => (
  <section className="drawer-part" data-part="links">
    <LinkSquares />
  </section>
);
