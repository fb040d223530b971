// The layout of the course map (the “road”) and the pages that it links to: a top bar over a scrolling page.

import type { ReactNode } from 'react';
import { useScreenKind } from '../../components/use-size.ts';
import { RoadBar } from './road-bar.tsx';

interface Props {
  /** Whether this is a page that the course map links to, rather than the map itself. */
  readonly isLandingPage?: boolean;
  readonly children: ReactNode;
}

export function RoadFrame({ isLandingPage = false, children }: Props) {
  const { phone, verticalRoad, threeColumns } = useScreenKind();
  return (
    <div
      className="road-page"
      data-shape={verticalRoad ? 'vertical' : 'winding'}
      data-phone={phone || undefined}
      data-narrow={(!verticalRoad && !threeColumns) || undefined}
    >
      <RoadBar isLandingPage={isLandingPage} />
      <main className={isLandingPage ? 'road-scroll door' : 'road-scroll road'}>{children}</main>
    </div>
  );
}

interface LandingProps {
  readonly title: string;
  readonly about: string;
  readonly children: ReactNode;
}

export const LandingPage = ({ title, about, children }: LandingProps) => (
  <RoadFrame isLandingPage>
    <div className="road-head">
      <h1>{title}</h1>
      <p>{about}</p>
    </div>
    {children}
  </RoadFrame>
);
