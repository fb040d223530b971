// Tests how the single-file build turns its embedded scripts into blob URLs that import each other.
import { expect, test } from 'vitest';
import { moduleLinker } from './link-modules.ts';

test('each script gets one URL, and a lazy script gets its URL only on demand', () => {
  const sources: Record<string, string> = {
    'a.js': 'import{x}from"./b.js";import"./c.js";p(()=>import(`./d.js`),__vite__mapDeps([0,1]));',
    'b.js': 'import"./c.js";export const x=`see "./d.js"`;\n//# sourceMappingURL=b.js.map',
    'c.js': '',
    'd.js': 'import"./a.js";',
  };
  const published: string[] = [];
  const addressOf = moduleLinker(
    (name) => sources[name] ?? '',
    (code) => `blob:${published.push(code)}`,
  );
  expect(addressOf('a.js')).toBe('blob:3');
  expect(published).toEqual([
    '',
    'import"blob:1";export const x=`see "./d.js"`;\n//# sourceURL=b.js',
    'import{x}from"blob:2";import"blob:1";p(()=>import(loomFile.moduleAddress("d.js")),[]);',
  ]);
  addressOf('d.js');
  expect(published.slice(3)).toEqual(['import"blob:3";']);
});
