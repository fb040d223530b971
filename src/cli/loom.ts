// The entry point of `npm run lab`: the `loom` command, plus subcommands for working on Loom's own sources.

import { checkScenes } from './scenes.ts';
import { runLoom, SUBCOMMANDS } from './subcommands.ts';

await runLoom([
  ...SUBCOMMANDS,
  {
    name: 'scenes',
    summary: 'Plays every built-in scene, and compares it with its golden values.',
    usage: 'npm run lab -- scenes [--golden]\n\n  --golden  updates the golden values',
    main: checkScenes,
  },
  {
    name: 'guides',
    summary: 'Updates the generated tables in the manual.',
    usage: 'npm run lab -- guides',
    main: async (args) => (await import('./guides.ts')).writeGuides(args),
  },
  {
    name: 'pictures',
    summary: 'Makes the manual’s pictures and the README’s animation.',
    usage: 'npm run pictures -- [NAME…]',
    main: async (args) => (await import('./pictures.ts')).makePictures(args),
  },
]);
