// The parts of the cluster picture that the first screen can load later. Get them from `useExtras`, because a direct
// import would load them immediately.

export { overviewOf } from '../../../projections/pictures/cluster/overview.ts';
export { requestLines, waitLines } from './layout/client-lines.ts';
export { Actors } from './parts/actors.tsx';
export { RowBands, Sides } from './parts/backdrop.tsx';
export { MoveEnds, moveLines } from './parts/replica-moves.tsx';
export { closedRows, Stripes } from './parts/stripes.tsx';
export { CheckAbove, Cut, PrintedFace, SmallFace } from './parts/topic-faces.tsx';
export { spreadZones } from './layout/zones-layout.ts';
export { Zones, ZoneTools } from './parts/zone-frames.tsx';
