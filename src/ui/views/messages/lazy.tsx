// Messages and its part of Now, which are fetched after the first picture.

import { Suspense, type ComponentProps } from 'react';
import { later } from '../../components/later.ts';

const View = later(() => import('./messages-view.tsx'), 'MessagesView');
const Panel = later(() => import('./messages-panel.tsx'), 'MessagesPanel');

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
