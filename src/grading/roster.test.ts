// Tests that parsing a roster either yields every student's full name, or warns that it had to guess.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeTable } from './files/table.ts';
import { readRoster, Roster, rosterTable } from './roster.ts';

const namesIn = (text: string, chosen?: number[]): string[] =>
  readRoster(text, { nameColumns: chosen }).map(({ name }) => name);

test.each([
  ['First name,Last name\nLi,Liu\nWei,Wei\nAna,Santa Ana', 'Li Liu|Wei Wei|Ana Santa Ana'],
  ['Name,Surname\nJohn,Johnson', 'John Johnson'],
  ['Name;Vorname\nJansen;Jan\nWei;Wei', 'Jan Jansen|Wei Wei'],
  ['Name,First name\nLi Liu,Li', 'Li Liu'],
  ['First,Last,Email\nLi,Liu,l@x.org', 'Li Liu'],
  ['Name (Last),Name (First)\nLiu,Li', 'Li Liu'],
  ['Team,Attendee name (required),Email\nSite Ops,Li Liu,l@x.org', 'Li Liu'],
  ['Name,What is your full name?\n,Li Liu\nBo Kim,', 'Li Liu|Bo Kim'],
  ['Nombre,Apellido(s),Dirección de correo\nEva,Gil,e@x.org', 'Eva Gil'],
  ['Segundo apellido,Primer apellido,Nombre\nGil,Gil,Eva', 'Eva Gil Gil'],
  ['Last name,First name,Middle name\nLee,Ann,Marie\nKim,Bo,', 'Ann Marie Lee|Bo Kim'],
  ['Nome,Sobrenome\nRui,Sá', 'Rui Sá'],
  ['Фамилия,Имя,Отчество\nИванов,Иван,Ильич', 'Иван Ильич Иванов'],
  ['名,姓\n芳,王\nAnn,Lee', '王芳|Ann Lee'],
  ['성,이름\n김,민수', '김민수'],
  ['Last Name,First Name,Email,Quiz\n,,Date,May 3\n,,Pisteet,5\nDate,Ken,,4', 'Ken Date'],
  ['Nachname,Vorname,E-Mail,Quiz\nDatum,,,3.5.\nPunkte,,,5\nRoth,Max,,4', 'Max Roth'],
  ['LastName,FirstName,ID\n  Points Possible,,\nLee,Ann,1\nStudent,Test,2', 'Ann Lee'],
  ['Name (Family name),Name (Given name)\nLiu,Li', 'Li Liu'],
  ['Prénom de l’étudiant,Nom de famille de l’étudiant\nLi,Liu', 'Li Liu'],
  ['Display name,Name des Teilnehmers\n,Li Liu', 'Li Liu'],
  ['姓名Name,学生\n王芳,是', '王芳'],
  ['NomPrénom,userid\nLi Liu,u7\nLi Liu,u7', 'Li Liu'],
  ['Guest,Email\nYes,l@x.org', 'l@x.org'],
  ['First name,Last name\nJa,No\nMax,Marks', 'Ja No|Max Marks'],
  ['Name,ID\nLi Liu,7\nLi Liu,7\nBo Kim,7', 'Li Liu|Li Liu|Bo Kim'],
  ['Email\nl@x.org', 'l@x.org'],
])('the roster %j has %s', (text, names) => {
  expect(namesIn(text).join('|')).toBe(names);
  expect(rosterTable(text)?.isGuess).toBe(false);
});

test.each([
  'Team,Hacker,Email\nOps,Li Liu,a@x.org\nSRE,Bo Kim,b@x.org',
  'Eesnimi,Perenimi,Kontakt\nLi,Liu,a@x.org\nBo,Kim,b@x.org',
  'Clan,First name\nLiu,Li\nKim,Bo',
  'Li,Liu,a@x.org\nBo,Kim,b@x.org',
  'Li Liu,a@x.org,Student\nBo Kim,b@x.org,Student',
  'Li Liu,7,Student\nBo Kim,8,Student',
  'Ops,Li Liu,Oslo\nSRE,Bo Kim,Rome',
  'Name,Eesnimi\nLi Liu,Jo\nBo Kim,Al',
  'Company,Hacker,Email\nBig Data,Li Liu,a@x.org\nSmall Data,Bo Kim,b@x.org',
  'Li Liu\n8,Bo Kim',
  'Member,Badge name\nGold,Li Liu\nSilver,Bo Kim',
])('the names in %j are a guess', (text) => {
  expect(namesIn(text)).toEqual(['Li Liu', 'Bo Kim']);
  expect(rosterTable(text)?.isGuess).toBe(true);
});

test.each([
  'When,Goes by,Particle,Clan,Pizza\n1/2/2026,Eva,de,Gil,Ham\n1/2/2026,Li,,Liu,Ham',
  'Goes by,Particle,Clan,Email\nEva,de,Gil,a@x.org\nLi,,Liu,b@x.org',
])('the guess for %j has the surnames', (text) => {
  expect(namesIn(text)).toEqual(['Eva de Gil', 'Li Liu']);
  expect(rosterTable(text)?.isGuess).toBe(true);
});

test('a guess keeps a surname that most of the class has', () => {
  expect(namesIn('Bo,Kim,1\nCy,Kim,2')).toEqual(['Bo Kim', 'Cy Kim']);
});

test('a column called Name gets no other column added, but is flagged if it may be half a name', () => {
  const text = 'Name,Pizza\nBo,Ham\nCy,Cheese';
  expect([namesIn(text), rosterTable(text)?.isGuess]).toEqual([['Bo', 'Cy'], true]);
});

test('a name in a list is not taken for a heading in another language', () => {
  expect(namesIn('Bo\nAd\nNimi\nCy')).toHaveLength(4);
  expect(namesIn('Liu, Li\nGuest, Ann')).toEqual(['Liu, Li', 'Guest, Ann']);
});

test('the columns that the teacher chose give the names, in that order', () => {
  expect(namesIn('Name,B,A\nOps,Liu,Li', [2, 1])).toEqual(['Li Liu']);
});

test('a signature that has a part of the name still finds the student', () => {
  const roster = new Roster(readRoster('First name,Middle name,Last name\nAnn,Marie,Lee\nLi,,Liu'));
  expect(roster.names.closest('Lee, Ann')).toEqual(['Ann Marie Lee']);
});

test('no combination of headings and column order silently drops part of a name', async () => {
  const oneOf = (list: string) => fc.constantFrom(...list.split('|'));
  const part = oneOf('Li|Liu|John|Johnson|Wei|de la Cruz|O’Neil|Zoë|Mary Jo|Date|Nimi|王|芳|Иван');
  const rosters = fc.record({
    headings: fc.tuple(
      oneOf('First name|FIRST|Given name(s)|Prénom|Nombre|Imię|名|Name|Eesnimi'),
      oneOf('Middle name|Segundo nombre|Apellido materno|Other names'),
      oneOf('Last name|last_name|Nom|Apellido(s)|Cognome|姓|Name|Clan'),
      oneOf('Email|Adresse de courriel|Kontakt'),
      oneOf('Team|Institución'),
    ),
    people: fc.array(fc.tuple(part, part, part), { minLength: 1, maxLength: 5 }),
    order: fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
    hasMiddle: fc.boolean(),
    separator: oneOf(',|;|\t'),
  });
  const letters = (name: string): string => name.split('').toSorted().join('').trim();
  let certain = 0;
  const property = fc.property(rosters, ({ headings, people, order, hasMiddle, separator }) => {
    const isUsed = (column: number): boolean => hasMiddle || column !== 1;
    const rows = [headings, ...people.map((parts, i) => [...parts, `s${i}@x.org`, 'Ops'])];
    const shuffled = rows.map((row) => order.filter(isUsed).map((column) => row[column] ?? ''));
    const text = writeTable(shuffled, separator);
    const whole = people.map((parts) => letters(parts.filter((_, i) => isUsed(i)).join('')));
    const chosen = [0, 1, 2].filter(isUsed).map((column) => order.filter(isUsed).indexOf(column));
    expect(namesIn(text, chosen).map(letters)).toEqual(whole);
    if (rosterTable(text)?.isGuess === true) return;
    certain++;
    expect(namesIn(text).map(letters)).toEqual(whole);
  });
  await fc.assert(property, { numRuns: 300 });
  expect(certain).toBeGreaterThan(100);
});
