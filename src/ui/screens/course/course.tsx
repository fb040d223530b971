// Chooses between the course's two pages: the road, and the optional activities under “Go deeper”.

import type { ReactNode } from 'react';
import { useRoute } from '../../navigation/navigate.ts';
import { deeperListNamed, GoDeeper } from './go-deeper.tsx';
import { Road } from './road.tsx';

export function Course(): ReactNode {
  const name = useRoute((route) => (route.screen === 'course' ? route.deeper : undefined));
  const list = deeperListNamed(name);
  return list === null ? <Road /> : <GoDeeper list={list} />;
}
