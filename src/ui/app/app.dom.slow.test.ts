// Tests the parts of the page that all screens share: the palette's console, Help, navigation, language and theme.
// @ci
import { expect, test } from 'vitest';
import { openPage, PHONE } from '../../testing/dom/open-page.ts';

test('the palette’s console completes, runs, recalls and lists lines', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  const prompt = () => page.css('.palette input') as HTMLInputElement;
  const type = async (line: string, keys: string): Promise<void> => {
    await page.fill(prompt(), line);
    await page.press(keys);
  };

  await page.press('/');
  await type('isola', '{Tab}');
  expect(prompt().value).toBe('isolate ');

  await type('kill s2', '{Shift>}{Enter}{/Shift}');
  expect(prompt().value).toBe('');
  await type('wait 1x', '{Enter}');
  expect(page.texts('.palette-wrong')).toEqual(['1x']);

  await type('help pause', '{Enter}');
  const example = page.css('.palette-examples button');
  await page.click(example);
  expect(prompt().value).toBe(page.text(example));

  await type('pause s3', '{Enter}');
  expect(await page.newCommands()).toEqual(['kill s2', 'pause s3']);
  expect(page.has('Palette')).toBe(false);

  await page.press('{Meta>}k{/Meta}');
  expect(page.texts('.palette-brief > code')).toEqual(['wait 1x', 'help pause', 'pause s3']);
  await page.press('{ArrowUp}{ArrowUp}');
  expect(prompt().value).toBe('help pause');
  await page.press('{ArrowDown}');
  expect(prompt().value).toBe('pause s3');

  await page.click('Show all');
  await page.click('Copy');
  expect(await page.clipboard()).toMatch(/^kill s2.*pause s3/s);
  await page.click('Clear');
  expect(page.has('Your last commands')).toBe(false);

  await page.press('{Control>}k{/Control}');
  expect(page.has('Palette')).toBe(false);

  await page.fromPalette('For operators');
  expect(page.document.title).toBe('For operators · Loom');
  await page.press('/');
  await type('restart s2', '{Enter}');
  expect(await page.newCommands()).toEqual(['restart s2']);
  expect(page.document.title).toBe('Workbench · Loom');
});

test('Help follows links and search results, and goes back', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  const place = () => page.parameter('help');

  await page.press('?');
  const keyboard = place();
  expect(page.document.activeElement?.textContent).toBe('Keyboard');

  await page.click(page.css('.help-page [data-place="file-formats.md#exports"]'));
  expect(page.texts('.help-contents [aria-current]')).toEqual(['File formats']);
  await page.press('{Backspace}');
  expect(place()).toBe(keyboard);
  expect(page.css('.help-buttons button')).toHaveProperty('disabled', true);

  await page.press('/');
  await page.fill(page.document.activeElement!, 'perfetto');
  const hits = page.texts('#manual-hits strong');
  expect(page.texts('.help-results [role=status]')).toEqual([`${hits.length} sections`]);
  await page.press('{ArrowUp}');
  expect(page.texts('#manual-hits [aria-selected=true] strong')).toEqual([hits.at(-1)]);
  await page.press('{ArrowDown}{ArrowDown}{Enter}');
  expect(page.document.activeElement?.textContent).toBe(hits[1]);

  await page.click(page.css('.help-buttons button'));
  expect(page.css('#manual-search')).toHaveProperty('value', 'perfetto');
  await page.press('{Escape}');
  expect(page.css('#manual-search')).toHaveProperty('value', '');
  await page.press('{Escape}');
  expect(page.texts('.help')).toEqual([]);
});

test('a change of screen keeps the page’s parameters, and Back undoes no command', async () => {
  const page = await openPage('?seed=1&storage=memory&type=1.1&mine=x');
  await page.run('kill s2');
  expect(page.document.documentElement.style.getPropertyValue('--type')).toBe('1.1');

  await page.click('Course');
  expect(page.window.location.search).toBe(
    '?course&seed=1&storage=memory&type=1.1&mine=x&host=one',
  );
  expect(page.document.title).toBe('Course · Loom');

  page.window.history.back();
  await page.settle();
  expect(page.document.title).toBe('Workbench · Loom');
  expect(await page.newCommands()).toEqual(['kill s2']);
});

test('the language button translates the page, stores the choice and updates the address', async () => {
  const page = await openPage('?bench&lang=en&seed=1&storage=memory');
  const choice = () => [
    page.document.documentElement.lang.slice(0, 2),
    page.window.localStorage.getItem('loom.language'),
    page.parameter('lang'),
  ];

  await page.click('中文');
  expect(choice()).toEqual(['zh', 'zh', 'zh']);
  expect(page.document.title).toMatch(/^\p{Script=Han}+ · Loom$/u);

  await page.click('English');
  expect(choice()).toEqual(['en', 'en', 'en']);
});

test('a phone’s menu switches the theme', async () => {
  const page = await openPage('?course&seed=1&storage=memory', {
    size: PHONE,
    localStorage: { 'loom.look': '{"theme":"dark"}' },
  });

  await page.click('Menu');
  await page.click('Light theme');
  expect(page.document.documentElement.dataset['theme']).toBe('light');
});

test('a link to a local Loom comes with a warning, and takes the address that others use', async () => {
  const page = await openPage('http://localhost:4000/?bench&seed=1&storage=memory');
  await page.press('c');
  const { hash } = new URL(await page.clipboard());
  expect(page.text('Notices')).toContain('leads to localhost');

  await page.click('Change the address');
  await page.fill('Address that others use', 'https://example.org/loom/');
  expect(page.text(page.css('.dialog'))).toContain('copy this again');

  await page.click('Copy');
  expect(await page.clipboard()).toBe(`https://example.org/loom/?bench${hash}`);
  expect(page.text(page.css('.dialog'))).toContain('It is copied.');
});

test('in the past, the console answers about that moment, and only a command starts a history', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 2s');
  const enter = async (line: string): Promise<void> => {
    await page.fill(page.css('.palette input'), line);
    await page.press('{Shift>}{Enter}{/Shift}');
  };
  await page.press('{Shift>}{ArrowLeft}{/Shift}');
  await page.click('Search or type a command');

  await enter('link');
  expect(page.text(page.css('.palette-link'))).toContain('at 3.031 s');
  await page.click('Copy the link');
  expect(await page.clipboard()).toBe(page.text(page.css('.palette-link code')));
  await page.click('Copy embed code', { within: page.css('.palette-link') });
  expect(await page.clipboard()).toMatch(/^<iframe/);
  await page.click(/^(Close|Done)$/, { within: page.css('.dialog') });

  await enter('why op 1');
  expect(page.text(page.css('.palette'))).toContain('You asked c1 to write ann = 1');
  await enter('restart s2');
  expect(page.lab.status().histories).toHaveLength(1);

  await enter('kill s2');
  expect(page.lab.status().histories).toHaveLength(2);
  expect(await page.lab.now()).toBeCloseTo(3031, -1);
});

test('the console opens the picture that an answer is about, and asks before a recovery', async () => {
  const page = await openPage('?bench&seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s', 'destroy s2', 'kill s3', 'wait 4s');
  await page.newCommands();
  const enter = async (line: string): Promise<void> => {
    if (page.texts('.palette').length === 0) await page.press('/');
    await page.fill(page.css('.palette input'), line);
    await page.press('{Enter}');
  };

  for (const [line, address] of [
    ['figure majority', '?bench=majority&'],
    ['inside s1 r1', '?bench=inside&replica=s1-r1&'],
    ['trace op 1', '?bench=trace&trace=op-1&'],
  ] as const) {
    await enter(line);
    expect(page.window.location.search).toContain(address);
  }

  await enter('unsafe remove-failed-stores s2,s3');
  await page.click('Restart S3', { within: page.css('.recovery') });
  expect(await page.newCommands()).toEqual(['restart s3']);
});

test('a tab stores again what it had loaded if the browser clears the storage', async () => {
  const page = await openPage('?course&seed=1&storage=memory');
  const { window } = page;
  await page.click('Dark theme');

  window.localStorage.clear();
  window.dispatchEvent(Object.assign(new window.Event('storage'), { key: null }));
  await page.settle();
  expect(window.localStorage.getItem('loom.look')).toContain('dark');
  expect(window.localStorage.getItem('loom.tools')).toBe('{"all":true}');
  expect(page.text()).toContain('Loom stored again');
});
