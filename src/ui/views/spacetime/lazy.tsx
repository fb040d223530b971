// Messages and its part of Now, which are fetched after the first picture.

import { Suspense, type ComponentProps } from 'react';
import { later } from '../../kit/later.ts';

const View = later(() => import('./spacetime-view.tsx'), 'SpacetimeView');
const Panel = later(() => import('./spacetime-panel.tsx'), 'SpacetimePanel');

export const Spacetime = (props: ComponentProps<typeof View>) => (
  <Suspense>
    <View {...props} />
  </Suspense>
);

export const SpacetimeDetails = () => (
  <Suspense>
    <Panel />
  </Suspense>
);
