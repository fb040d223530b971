// Finds the script that the README shows, because the README's film is made from that very text.

import { must } from '../../base/assert.ts';

export const readmeScript = (readme: string): string =>
  must(/^```loom\n([^]*?)^```/m.exec(readme)?.[1], 'a script in the README');
