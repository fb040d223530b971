// What acts on the picture's things. Get it from `useTools`, because neither the first screen nor an embed may wait for it.

export { dropOf } from '../../actions/drops.ts';
export { choose, touch } from '../../actions/touch.ts';
export { costsOf } from './costs.ts';
export { KeyZoom } from './key-zoom.tsx';
export { DragLine } from './parts/drag-line.tsx';
export { ZoneMenu } from './parts/zone-menu.tsx';
