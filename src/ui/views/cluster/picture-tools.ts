// The tools that act on the cluster picture. Get them from `useTools`, which loads them after the first screen.

export { dropOf } from '../../actions/drops.ts';
export { clickEntity, applyTool, switchPower } from '../../actions/apply-tool.ts';
export { costsOf } from './costs.ts';
export { KeyZoom } from './key-zoom.tsx';
export { DragLine } from './parts/drag-line.tsx';
export { ZoneMenu } from './grid/zone-menu.tsx';
