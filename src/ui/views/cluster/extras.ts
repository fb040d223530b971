// The cluster picture's lazily loaded parts. Get them from `useExtras`; a direct import would add them to the first screen.

export { overviewOf } from '../../../projections/pictures/cluster/overview.ts';
export { requestLines, waitLines } from './layout/client-lines.ts';
export { Actors } from './parts/actors.tsx';
export { RowBands, Sides } from './parts/backdrop.tsx';
export { MoveEnds, moveLines } from './parts/replica-moves.tsx';
export { closedRows, Stripes } from './parts/stripes.tsx';
export { CheckAbove, Cut, PrintedFace, SmallFace } from './parts/topic-faces.tsx';
export { spreadZones } from './layout/zones-layout.ts';
export { Zones, ZoneTools } from './parts/zone-frames.tsx';
