// The cluster picture's lazily loaded parts. Get them from `useExtras`; a direct import would add them to the first screen.

export { overviewOf } from '../../../projections/pictures/cluster/overview.ts';
export { planGrid } from './grid/grid-layout.ts';
export { GRID } from './grid/grid-stores.tsx';
export { Actors } from './parts/actors.tsx';
export { CheckAbove, PrintedFace, SmallFace } from './parts/topic-faces.tsx';
export { ControlCard } from './requests/control-card.tsx';
export { ringLines } from './ring/ring-lines.ts';
export { RingSides } from './ring/ring-sides.tsx';
