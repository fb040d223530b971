// Tests translation catalogs: message lookup, the fallback to English, and spacing between Chinese and Latin text.
import { expect, test } from 'vitest';
import { inScrambled } from '../testing/scrambled-language.ts';
import { catalogOf, languageOf, type Translations } from './catalog.ts';
import { translatedText } from './texts.ts';
import { formatChunks, inEnglish, rich, setLanguage, t } from './translate.ts';

const FILE: Translations = {
  name: '中文',
  locale: 'zh-Hans',
  messages: {
    'Kill {what} now': '立即杀掉 {what} 吧',
    '{before} {next}': '{before} {next}',
    'Has {n, plural, one {# {what}} other {# {what}s}}': '有 {n, plural, other {# 个 {what}}}',
    'Press <strong>{what}</strong> again': '再按 <strong>{what}</strong> 一次',
    'Split (context: noun)': '分裂点',
    Split: '分裂',
    'Read <strong>{key} = {value}</strong> here': '读到 <strong>{key} = {value}</strong> 了',
    'S2 at 100 ms': '距 S2 100 ms',
    '{n, plural, one {# key} other {# keys}}': '',
  },
  texts: { 'scene:elect': { Split: '脑裂' } },
};

const useChinese = (): void => setLanguage(languageOf(catalogOf(FILE)));

test.each([
  ['S2', '立即杀掉 S2 吧'],
  ['副本', '立即杀掉副本吧'],
  ['S2 的 副本', '立即杀掉 S2 的 副本吧'],
  [' 副本 ', '立即杀掉  副本  吧'],
  ['“a”', '立即杀掉“a”吧'],
  ['S2（旧）', '立即杀掉 S2（旧）吧'],
  ['𠮷', '立即杀掉𠮷吧'],
  ['', '立即杀掉吧'],
])(
  'a message keeps the space next to “%s” only where the value is Latin text',
  (what, sentence) => {
    useChinese();
    expect(t('Kill {what} now', { what })).toBe(sentence);
  },
);

test('the spacing rule also applies between values, inside plurals, and across tags', () => {
  useChinese();
  expect(t('{before} {next}', { before: '好。', next: 'S2' })).toBe('好。S2');
  expect(t('{before} {next}', { before: '“a”', next: '“b”' })).toBe('“a” “b”');
  const count = 'Has {n, plural, one {# {what}} other {# {what}s}}';
  expect(t(count, { n: 1200, what: '副本' })).toBe('有 1,200 个副本');
  const press = 'Press <strong>{what}</strong> again';
  const texts = (what: string) => rich(press, { what: [{ text: what, tone: 'muted' }] });
  expect(texts('继续').map(({ text }) => text)).toEqual(['再按', '继续', '一次']);
  expect(texts('K').map(({ text }) => text)).toEqual(['再按 ', 'K', ' 一次']);
  const button = { props: { children: ['继续'] } };
  expect(formatChunks('Kill {what} now', { what: button })).toEqual(['立即杀掉', button, '吧']);
  const icon = { props: {} };
  expect(formatChunks('Kill {what} now', { what: icon })).toEqual(['立即杀掉 ', icon, ' 吧']);
});

test('a Chinese key and value keep their spaces', () => {
  useChinese();
  const parts = rich('Read <strong>{key} = {value}</strong> here', { key: '名字', value: '你好' });
  expect(parts.map(({ text }) => text)).toEqual(['读到 ', '名字 = 你好', ' 了']);
});

test('a number is not separated from its unit', () => {
  useChinese();
  expect(t('S2 at 100 ms')).toBe('距 S2 100\u00a0ms');
});

test('a context or an owner selects a different translation of the same English text', () => {
  const all = () => [
    t('Split'),
    t('Split (context: noun)'),
    translatedText('scene:elect', 'Split'),
  ];
  useChinese();
  expect(all()).toEqual(['分裂', '分裂点', '脑裂']);
  expect(inEnglish(all)).toEqual(['Split', 'Split', 'Split']);
  expect(translatedText('scene:other', 'Split')).toBe('Split');
});

test('an untranslated message falls back to English, with English plurals', () => {
  useChinese();
  expect(t('{n, plural, one {# key} other {# keys}}', { n: 1 })).toBe('1 key');
});

test('the downloaded catalog contains no English keys', () => {
  expect(JSON.stringify(catalogOf(FILE))).not.toMatch(/Kill|Split|elect/);
});

test('the pseudo-language preserves a lesson’s expressions and markup', async () => {
  const text = "Now [it]({{leader('r1')}}) has {{term}} and `kill s1`.";
  const scrambled = await inScrambled(() => translatedText('scene:elect', text));
  expect(scrambled.replaceAll(/\p{Script=Han}+/gu, '_')).toBe(
    "_ [_]({{leader('r1')}}) _ {{term}} _ `kill s1`.",
  );
});
