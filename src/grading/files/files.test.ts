// Tests that real-world files give the same result as a clean file, and that nothing is dropped silently.

import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { writeBody } from '../../lab/recording/link-body.ts';
import { collect, type Source, type Submission } from './collect.ts';
import { peopleOf, peopleTableOf } from './columns.ts';
import { personOfPath } from './people.ts';
import { readTable, writeTable } from './table.ts';

const BODY = writeBody(JSON.stringify(Array.from({ length: 150 }, (_, i) => (i * 7919) % 1013)));
const LINK = `?challenge=two-leaders&by=Mia%20O'Hara&hints=0#m=${BODY}`;
const ADDRESS = `https://loom.example/${LINK}`;

const file = (path: string, content: string | Uint8Array): Source => {
  const bytes = typeof content === 'string' ? strToU8(content) : content;
  return { path, size: bytes.length, read: () => bytes };
};
const zip = (files: Record<string, string | Uint8Array>): Uint8Array =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, it]) => [path, typeof it === 'string' ? strToU8(it) : it]),
    ),
  );

async function collectAll(...sources: Source[]): Promise<Submission[]> {
  const found: Submission[] = [];
  for await (const each of collect(sources)) found.push(each);
  return found;
}
/** Returns a submission's link, its file's text, or the reason why it cannot be read. */
const contentOf = ({ payload }: Submission): string =>
  payload.kind === 'link'
    ? payload.link
    : payload.kind === 'file'
      ? payload.text
      : payload.problem.reason();
/** Returns each submission's owner, paired with `true` if its content is `LINK`, or else with that content. */
const people = async (...sources: Source[]) =>
  (await collectAll(...sources)).map((each) => [
    each.owner?.name,
    contentOf(each) === LINK || contentOf(each),
  ]);
const wrapped = (text: string, width: number, end: string) =>
  text.replace(new RegExp(`(.{${width}})`, 'g'), `$1${end}`);

describe('a file that is not UTF-8', () => {
  const legacy = (path: string, text: string) => file(path, Buffer.from(text, 'latin1'));
  const FORM = `Name,Link\n\xA3ucja B\xB9k,${ADDRESS}\nZo\xEB,Sorry\n`;

  test('gives its link without a question, unless a name or a file depends on its encoding', async () => {
    const asked: string[] = [];
    const sources = [
      legacy('korean.txt', `\xB1\xE8\xB9\xCE\xC1\xD8 ${ADDRESS}`),
      legacy('japanese.html', `<p>\x83\x5C<a href="${ADDRESS}">\x95\x5C</a></p>`),
      legacy('form.csv', FORM),
      legacy('run.json', '{"by": "\xA3ucja"}'),
    ];
    const ask = async (path: string) => (asked.push(path), 'windows-1250');
    const found = await Array.fromAsync(collect(sources, ask));
    expect(asked).toEqual(['form.csv', 'run.json']);
    expect(found.map((each) => [each.owner?.name, contentOf(each)])).toEqual([
      [undefined, LINK],
      [undefined, LINK],
      ['Łucja Bąk', LINK],
      ['Zoë', expect.stringContaining('no link')],
      [undefined, '{"by": "Łucja"}'],
    ]);
  });

  test('keeps its links and names the cause if the user names no encoding', async () => {
    const unmarked = file('wide.txt', Buffer.from(ADDRESS, 'utf16le'));
    expect(
      await people(legacy('form.csv', FORM), legacy('run.json', '{"by": "Zo\xEB"}'), unmarked),
    ).toEqual([
      ['\uFFFDucja B\uFFFDk', true],
      [undefined, expect.stringMatching(/^Line 2 is not valid UTF-8.* Only its links/)],
      [undefined, expect.stringContaining('Line 1 is not valid UTF-8')],
      [undefined, expect.stringContaining('UTF-16 without a byte order mark')],
    ]);
  });
});

describe('finding a link', () => {
  const html = ADDRESS.replaceAll('&', '&amp;').replace("'", '&#39;');
  const printable = wrapped(ADDRESS, 70, '\n').replaceAll('=', '=3D').replaceAll('\n', '=\r\n');
  const base64 = (text: string) => wrapped(Buffer.from(text).toString('base64'), 76, '\r\n');
  const mail = (head: string, body: string) =>
    `From: Mia <mia@example.org>\r\n${head}\r\n\r\n${body}`;
  const hex = (char: string) => `-${char.charCodeAt(0).toString(16).toUpperCase()}`;
  const behindScanner = (address: string) =>
    `https://scan.example/?url=${encodeURIComponent(address)}&data=05`;

  test.each(
    Object.entries({
      'before a full stop': `Hello, here it is: ${ADDRESS}.\nThanks, Mia`,
      'in brackets and quotes': `(“${ADDRESS}”)...`,
      'beside a stray zero byte': `Mia\0 ${ADDRESS}`,
      'in Markdown': `[${ADDRESS}](${ADDRESS})`,
      'wrapped, with a word after it': `${wrapped(ADDRESS, 30, '\r\n')}\r\nface it`,
      'wrapped into one line': wrapped(ADDRESS, 76, ' '),
      'quoted twice in a reply': `${ADDRESS}\n\nMia wrote:\n> > ${wrapped(ADDRESS, 40, ' \n> > ')}`,
      'with invisible breaks': wrapped(ADDRESS, 20, '\u200B'),
      'in HTML': `<p><a href="${html}">${html.slice(0, 90)}…</a></p>`,
      'in HTML with breaks': `<div>${wrapped(ADDRESS, 50, '<wbr>')}<br>Mia</div>`,
      'in angle brackets beside HTML': `Here:<br><${ADDRESS}>`,
      'in HTML with a bracket in an attribute': `<a title="a > b" href=${ADDRESS}>my run</a>`,
      'in JSON of a platform': JSON.stringify({ text: ADDRESS }).replaceAll('&', '\\u0026'),
      'as quoted-printable': printable,
      'in a quoted-printable mail': mail('Content-Transfer-Encoding: quoted-printable', printable),
      'in a base64 mail': mail('Content-Transfer-Encoding: base64', base64(ADDRESS)),
      'in an attachment': mail(
        'Content-Type: multipart/mixed; boundary=b',
        `--b\r\n\r\nAttached.\r\n--b\r\nContent-Disposition: attachment; filename=a.txt\r\nContent-Transfer-Encoding: base64\r\n\r\n${base64(ADDRESS)}\r\n--b--`,
      ),
      'behind a scanner, wrapped': wrapped(behindScanner(ADDRESS), 72, '\n'),
      'beside its scanned form': `${ADDRESS}<${behindScanner(ADDRESS)}>`,
      'behind a scanner, as quoted-printable': wrapped(
        behindScanner(ADDRESS).replaceAll('=', '=3D'),
        70,
        '=\n',
      ),
      'behind Google': behindScanner(ADDRESS).replace('url=https%3A%2F%2F', 'q=https://'),
      'in Slack': `<${ADDRESS}|${ADDRESS}>`,
      'in BBCode': `[url=${ADDRESS}]${ADDRESS}[/url]`,
      'in RTF': `{\\rtf1{\\field{\\*\\fldinst{HYPERLINK "${ADDRESS}"}}{\\fldrslt \\cf0 ${ADDRESS}}}}`,
      'with marks of direction': wrapped(ADDRESS, 50, '\u202C\u2066'),
      'with encoded breaks': ADDRESS.replace(BODY, wrapped(BODY, 60, '%0D%0A')),
      'behind two scanners': behindScanner(behindScanner(ADDRESS)),
      'behind Proofpoint 2': `https://scan.example/v2/url?u=${ADDRESS.replace(/[^a-z\d./]/gi, hex).replaceAll('/', '_')}&d=Dw`,
      'behind Proofpoint 3': `https://scan.example/v3/__${ADDRESS.replace(/[#%]/g, '*')}__;JSM!!ab$`,
      'in a Word file': zip({
        'word/document.xml': `<w:p><w:t>${html.slice(0, 99)}</w:t><w:t>${html.slice(99)}</w:t></w:p>`,
      }),
    }),
  )('%s', async (_, content) => {
    expect((await collectAll(file('sent', content))).map(contentOf)).toEqual([LINK]);
  });

  test('a link that is truncated, or repeated in a list, still counts as a submission', async () => {
    const [cut = ''] = LINK.split('#');
    const text = [cut, LINK, LINK].map((link) => `https://loom.example/${link}`).join('\n');
    expect((await collectAll({ path: 'pasted', text })).map(contentOf)).toEqual([cut, LINK, LINK]);
  });
});

describe('a document', () => {
  const html = ADDRESS.replaceAll('&', '&amp;');
  const [site = '', anchor = ''] = html.split('#');
  const run = (text: string) => `<w:r><w:t>${text}</w:t></w:r>`;
  const mark = (type: string) => `<w:r><w:fldChar w:fldCharType="${type}"/></w:r>`;
  const field = (shown: string) =>
    `${mark('begin')}<w:r><w:instrText> HYPERLINK "${site}" \\l "${anchor.slice(0, 50)}</w:instrText></w:r><w:r><w:instrText>${anchor.slice(50)}" </w:instrText></w:r>${mark('separate')}${run(shown)}${mark('end')}`;
  const hyperlink = (shown: string) =>
    `<w:hyperlink r:id="r1" w:anchor="${anchor}">${run(shown)}</w:hyperlink>`;
  const word = (body: string) =>
    zip({
      'word/document.xml': body,
      'word/_rels/document.xml.rels': `<Relationship Id="r1" Target="${site}"/>`,
    });
  const inWord = (links: string[]) => word(links.map((link) => `<w:p>${link}</w:p>`).join(''));
  const inPage = (links: string[]) => `<html><body><p>${links.join('</p><p>')}</p></body></html>`;
  const inWriter = (links: string[]) =>
    zip({ 'content.xml': links.map((link) => `<text:p>${link}</text:p>`).join('') });
  const a = (shown: string) => `<a href="${html}">${shown}</a>`;

  test.each([
    ['text in a page', inPage, html],
    ['target and text', inPage, a(html)],
    ['target, and text beside it', inPage, `${a('my run')} (${html})`],
    ['two halves', inPage, `<b>${a(html.slice(0, 80))}</b>${a(html.slice(80))}`],
    ['text in Word', inWord, run(html)],
    ['a hyperlink of Word', inWord, hyperlink(html)],
    ['a field of Word', inWord, field(html)],
    ['a field of Word with other words', inWord, field('my run')],
    [
      'a text box of Word',
      inWord,
      `<mc:Choice>${run(html)}</mc:Choice><mc:Fallback>${run(html)}</mc:Fallback>`,
    ],
    ['a hyperlink of Writer', inWriter, `<text:a xlink:href="${html}">${html}</text:a>`],
  ])('counts a link that is %s once for each time that it was pasted', async (_, saved, link) => {
    expect((await collectAll(file('one', saved([link])))).map(contentOf)).toEqual([LINK]);
    expect((await collectAll(file('two', saved([link, link])))).map(contentOf)).toEqual([
      LINK,
      LINK,
    ]);
  });

  test('that redirects to its link, or quotes it, counts the link once', async () => {
    const leading = `<html><head><meta content="0; url=${html}"><title>${html}</title></head>${a('here')}`;
    const quoting = `<p>${a(html)}</p><blockquote>${a(html)}</blockquote>`;
    expect((await collectAll(file('a', leading), file('b', quoting))).map(contentOf)).toEqual([
      LINK,
      LINK,
    ]);
  });

  test('names its students in a table, and loses no link outside it', async () => {
    const rows = [
      ['Name', 'Link'],
      ['Ann', html],
      ['Bo', html],
      ['Cy', ''],
    ];
    const table = rows
      .map(
        (row) =>
          `<w:tr>${row.map((cell) => `<w:tc><w:p>${run(cell)}</w:p></w:tc>`).join('')}</w:tr>`,
      )
      .join('');
    const late = `<w:p>${run(html)}</w:p>`;
    expect(await people(file('a.docx', word(`${late}${table}${late}`)))).toEqual([
      ['Ann', true],
      ['Bo', true],
      ['Cy', expect.stringContaining('no link')],
      [undefined, true],
      [undefined, true],
    ]);
  });
});

describe('a table', () => {
  const ROWS = [
    ['Mia Park', true],
    ['Li, "Bo"', true],
    ['Noor', expect.stringContaining('no link')],
  ];

  test.each([',', ';', '\t', '|'])('with %j, a title and empty rows', async (separator) => {
    const rows = [
      ['Homework 1'],
      [],
      ['Timestamp', 'YOUR NAME', 'Link'],
      ['1', 'Mia Park', ADDRESS],
    ];
    rows.push(['', '', ''], ['2', '"Li, ""Bo"""', `"See\n${ADDRESS}"`], ['3', 'Noor', 'Sorry']);
    const text = rows.map((row) => row.join(separator)).join('\r\n');
    expect(await people(file('form.csv', text))).toEqual(ROWS);
    expect(await people({ path: 'pasted', text })).toEqual(ROWS);
  });

  test('loses no row to a quote that is never closed', async () => {
    expect(await collectAll(file('a.csv', `Name,Link\nMia,"oops\nBo,${ADDRESS}\n`))).toHaveLength(
      2,
    );
  });

  test('in a web page or an OpenDocument file keeps the rows without a link', async () => {
    const table = `<tr><td>Name</td><td>Link</td></tr><tr><td>Mia</td><td>${ADDRESS}</td></tr><tr><td>Noor</td><td></td></tr>`;
    const content = table
      .replace(/(<\/?)tr/g, '$1table:table-row')
      .replace(/(<\/?)td/g, '$1table:table-cell');
    const sheet = zip({
      mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
      'content.xml': content,
    });
    const rows = [
      ['Mia', true],
      ['Noor', expect.stringContaining('no link')],
    ];
    expect(await people(file('a.html', table), file('a.ods', sheet))).toEqual([...rows, ...rows]);
  });

  test('of Excel is read', async () => {
    const row = (n: number, a: number, c: number) =>
      `<row r="${n}"><c r="A${n}" t="s"><v>${a}</v></c><c r="C${n}" t="s"><v>${c}</v></c></row>`;
    const strings = ['Name', 'Link', 'Mia', ADDRESS.replaceAll('&', '&amp;')];
    const book = zip({
      'xl/sharedStrings.xml': strings.map((text) => `<si><t>${text}</t></si>`).join(''),
      'xl/worksheets/sheet1.xml': row(1, 0, 1) + row(2, 2, 3),
    });
    expect(await people(file('form.xlsx', book))).toEqual([['Mia', true]]);
  });

  test('names people by first and last name, or without a header', () => {
    const peopleIn = (text: string) =>
      peopleOf(peopleTableOf(readTable(text))).map(({ person }) => person);
    const mia = { name: 'Mia Park', email: 'mia@example.org' };
    expect(peopleIn('Surname;First name;ID number;Email\nPark;Mia;7;mia@example.org')).toEqual([
      { ...mia, id: '7' },
    ]);
    expect(peopleIn('7,Mia Park,mia@example.org')).toEqual([{ ...mia, id: '' }]);
  });

  test('is written so that every cell stays text', () => {
    expect(writeTable([['=1+1', 'O\'Brien, "Bo"', 'Zoë 李', '']])).toBe(
      `'=1+1,"O'Brien, ""Bo""",Zoë 李,\r\n`,
    );
  });
});

describe('an archive', () => {
  test('gives a row for each student, unpacks nested archives and skips system files', async () => {
    const archive = zip({
      '__MACOSX/._a': 'x',
      'Bo_2_assignsubmission_file/': '',
      'Bo_2_assignsubmission_file/work.zip': zip({ 'a.txt': ADDRESS, '.DS_Store': 'x' }),
      'Cy_3_assignsubmission_file/': '',
      'Di_4_assignsubmission_file/run.pdf': '%PDF-1.4',
      'Zoë 李_1_assignsubmission_onlinetext/onlinetext.html': `<p>${ADDRESS}</p>`,
    });
    expect(await people(file('class.zip', archive))).toEqual([
      ['Bo', true],
      ['Cy', 'This folder is empty.'],
      ['Di', expect.stringContaining('a PDF file')],
      ['Zoë 李', true],
    ]);
  });

  test('is rejected if its directory declares too large a size, or if it is too deeply nested or truncated', async () => {
    // The file is stored uncompressed, because a size that compression cannot reach counts as damage.
    const large = Buffer.from(zipSync({ 'a.txt': strToU8(ADDRESS) }, { level: 0 }));
    large.writeUInt32LE(2 ** 30, large.indexOf('PK\x01\x02') + 24);
    let deep = zip({ 'a.txt': ADDRESS });
    for (let level = 0; level < 4; level++) deep = zip({ 'in.zip': deep });
    const found = await collectAll(
      file('a', large),
      file('b', deep),
      file('c', deep.subarray(0, 90)),
    );
    expect(found.map(contentOf).join('\n')).toMatch(/more than 256 MiB.*\n.*4 levels.*\n.*damaged/);
  });

  test('loses only the file that is damaged', async () => {
    const archive = zip({ 'a.txt': ADDRESS, 'b.txt': ADDRESS }).fill(0xff, 35, 45);
    expect((await collectAll(file('a', archive))).map(contentOf)).toEqual([
      expect.stringContaining('cannot be unpacked'),
      LINK,
    ]);
  });

  test.each([
    ['Mia Park_12_assignsubmission_file_run.json', 'Mia Park'],
    ['all/parkmia_LATE_12_5001_run.json', 'parkmia'],
    ['parkmia_12_text.html', 'parkmia'],
    ['12-5001 - Mia Park - Mar 3, 2026 915 AM/run.json', 'Mia Park'],
    ['Homework 1_mpark_attempt_2026-03-03-09-15-00.txt', 'mpark'],
    ['mia-park.txt', undefined],
  ])('%s belongs to %s', (path, name) => {
    expect(personOfPath(path)?.name).toBe(name);
  });
});
