// The palette: search, menu and console in one.

import { ConsoleLine } from '../../controls/console/console-line.tsx';

export const Palette = () => (
  <div className="palette">
    <ConsoleLine />
  </div>
);
