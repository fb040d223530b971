// Recognizes the column headings of a roster or sign-up table, in the languages that platforms and forms commonly use.
// Untranslated file: these words are only parsed, never shown.

import { nameWords } from './people.ts';

const WORDS = {
  first: `first, first name, first names, name first, fname, given, given name, given names, forename, forenames,
    vorname, vornamen, prénom, prénoms, nombre, nombres, primer nombre, nombre de pila, nome, primeiro nome,
    nome próprio, voornaam, förnamn, fornavn, etunimi, imię, jméno, křestní jméno, keresztnév, prenume, ad, adı,
    имя, ім’я, όνομα, nama depan, tên, الاسم الأول, שם פרטי, 名, 名字, 이름`,
  middle: `middle, middle name, middle names, middle initial, name middle, zweiter vorname, deuxième prénom,
    segundo nombre, nome do meio, tussenvoegsel, drugie imię, отчество, по батькові`,
  last: `last, last name, last names, name last, lname, family, family name, surname, surnames, first surname,
    nachname, familienname, nom, nom de famille, apellido, apellidos, primer apellido, apellido paterno, apellido 1,
    cognoms, cognome, sobrenome, apelido, último nome, achternaam, efternamn, efternavn, etternavn, sukunimi,
    nazwisko, příjmení, vezetéknév, nume, soyad, soyadı, фамилия, прізвище, επώνυμο, επίθετο, nama belakang,
    اسم العائلة, الاسم الأخير, שם משפחה, 姓, 姓氏, 성`,
  secondLast: 'second surname, second last name, segundo apellido, apellido materno, apellido 2',
  name: `name, names, full name, display name, name first last, name last first, nome e cognome, imię i nazwisko,
    vollständiger name, vor nachname, nom complet, nombre completo, nome completo, naam, volledige naam, namn, navn, nimi,
    фио, полное имя, họ và tên, الاسم الكامل, 姓名, 全名, 氏名, 名前, お名前, 성명`,
  /** Ambiguous headings: such a column may hold the students' names, but also their ID numbers or answers. */
  person: `student, learner, participant, attendee, registrant, guest, member, who,
    teilnehmer, teilnehmerin, étudiant, élève, estudiante, alumno, participante, aluno, studente, студент, 学生, 學生,
    学员, 参会者, 参会人, 参与者, 参加者`,
  email: `email, email address, mail, e-mail-adresse, courriel, adresse de courriel, adresse e-mail, correo,
    correo electrónico, dirección de correo, dirección de correo electrónico, dirección email, endereço de email,
    indirizzo email, e-mailadres, adres e-mail, e-postadress, адрес электронной почты, 邮箱, 邮箱地址, 电子邮箱, 电子邮件,
    电子邮件地址, 電子郵件, メールアドレス, 이메일, 이메일 주소`,
  id: `id, id number, student number, user number, login id, identifier, username, login,
    matrikelnummer, id-nummer, anmeldename, benutzername, identifiant, numéro d’identification, nom d’utilisateur,
    identificador, número de id, nombre de usuario, número de identificação, nome de usuário, codice identificativo,
    идентификатор, 学号, 學號, 用户名, 标识符, 識別碼, 学籍番号, 학번`,
  grade: `grade, grades, score, bewertung, avaliação, voto, calificación, valutazione, cijfer, betyg, ocena, оценка, 成绩, 成績, 得分, 评分, 評点`,
  maximum: `maximum, points possible, possible points, out of, mögliche punkte, points possibles, puntos posibles,
    pontos possíveis, 满分, 配点, bestwertung, note maximale, nota máxima, maximumcijfer,
    bestbewertung, 最高成绩, 最高成績, 最高分, 最高分數, 最大評点`,
  scale: 'scale, skala, bewertungsskala, barème, escala, scala, schaal, шкала',
  points: `points, pts, total points, punkte, puntos, pontos, punti, punten, punkty, баллы, 分数, 点数, 점수`,
  assignment:
    'assignment, assignments, assignment name, assignment title, aufgabe, aufgaben, devoir, tarea, 作业, 作业名称',
  date: 'date, due, due date, datum, fecha, fecha de entrega, data, дата, 日期, 日付, 날짜',
  /** Recognize these headings so that the cells below them are not mistaken for student names. */
  group: `team, team name, group, groups, section, role, job title, status, company, company name, organization,
    institution, department, city, gruppe, abteilung, groupe, grupo, institución, departamento, département,
    instituição, istituzione, dipartimento, instituut, afdeling, 班级, 机构, 部门`,
  other: 'timestamp, answer, submission, hand-in, online text',
};

export type ColumnRole = keyof typeof WORDS;

/** The roles of columns that hold all or part of a person's name. */
export const NAMING: readonly ColumnRole[] = [
  'first',
  'middle',
  'last',
  'secondLast',
  'name',
  'person',
];

/** Words that do not affect a heading's meaning. Removed in this order, so that `Your user name` stays a user name. */
const FILLERS = [
  /^(?:whats?|is|please|enter|your|the|of|legal|real|original|required|optional|and|und|et|[yi]|dein|ihr|votre|[st]u|seu|de[lrs]?|d[ou]|请输入|请填写|[你您]的|真实)$/,
  /^(?:(?:student|learner|participante?|attendee|registrant|member|candidate|employee|trainee|pupil|teilnehmer|l?etudiant|l?eleve)s?|estudiante|alumno|aluno|studente|deelnemer|студента|участника|学生|學生|学员|成员|参[会与加][者人])$/,
  /^(?:(?:sis)?user|sis|benutzer|用户)$/,
];

/** Matches filler words that may be joined to the next word without a space, as in `StudentName`. */
const JOINED =
  /请输入|请填写|[你您]的|真实|学生|學生|学员|成员|用户|参[会与加][者人]|\b(?:students?|teilnehmers?|attendee|participant|(?:sis)?user|sis)(?=\p{L})/giu;
const NOTE = /\([^(]*\)|\[[^[]*\]|<[^<]*>|【[^【]*】/g;
const LINK = /^(?:(?:\w+ ){0,3}(?:link|url)s?|response(?: \d+)?)$/;
const HIGHEST = /max(?:im(?:um|al[et]?|a))?|massim[ao]|maksymalna|максимальная/;

const wordsOf = (text: string): string[] =>
  nameWords(text.replaceAll(JOINED, ' $& ').replaceAll(/\p{sc=Han}+/gu, ' $& '));

const MEANINGS = new Map(
  Object.entries(WORDS).flatMap(([meaning, list]) =>
    list
      .split(',')
      .map(nameWords)
      .flatMap((words) => [words, words.filter((word) => word !== 'de')])
      .map((words) => [words.join(''), meaning as ColumnRole] as const),
  ),
);

const lookUp = (words: readonly string[]): ColumnRole | undefined => MEANINGS.get(words.join(''));

/** Combines several meanings in one heading. For example, `Last name, first name` is a full name. */
function combinedMeaning(meanings: readonly (ColumnRole | undefined)[]): ColumnRole | undefined {
  if (new Set(meanings).size === 1) return meanings[0];
  return meanings.every((each) => each === 'first' || each === 'last' || each === 'name')
    ? 'name'
    : undefined;
}

/** Recognizes a heading made of two known phrases, such as `Nom et prénom`, `姓名 Name` or `Maximum score`. */
function compoundMeaning(words: readonly string[]): ColumnRole | undefined {
  const withoutHighest = lookUp([words.join('').replace(HIGHEST, '')]);
  if (withoutHighest === 'grade' || withoutHighest === 'points') return 'maximum';
  const text = words.filter((word) => word !== 'e').join('');
  return Array.from({ length: text.length }, (_, at) => {
    // Reject two identical halves, as in Tenten, because such a word is a person's name rather than a heading.
    const halves = [text.slice(0, at), text.slice(at)];
    return halves[0] === halves[1]
      ? undefined
      : combinedMeaning(halves.map((half) => MEANINGS.get(half)));
  }).find(Boolean);
}

function phraseMeaning(text: string): ColumnRole | undefined {
  let words = wordsOf(text);
  if (LINK.test(words.join(' '))) return 'other';
  for (const filler of FILLERS)
    if (lookUp(words) === undefined) words = words.filter((word) => !filler.test(word));
  return lookUp(words) ?? compoundMeaning(words);
}

/** Strips bracketed notes and a form's question number from a heading. */
export const withoutNotes = (cell: string): string =>
  cell
    .normalize('NFKC')
    .replaceAll(NOTE, ' ')
    .replace(/^Q?\d+[.):、]/, '')
    .trim();

/** Returns the column role that a heading names, ignoring case, accents, spaces, punctuation and bracketed notes. */
export function meaningOf(cell: string): ColumnRole | null {
  if (cell.length >= 160) return null;
  const notes = cell.normalize('NFKC').match(NOTE)?.join(' ') ?? '';
  const [text = ''] = withoutNotes(cell).split(/\n|\/(?!\/)/);
  const main = phraseMeaning(text) ?? null;
  if (text === cell) return main;
  const part = main === 'name' ? phraseMeaning(notes) : null;
  if (part === 'first' || part === 'last') return part;
  // A number in brackets, as in `Names (101)`, means that the heading is an assignment's title, so it gets no role.
  return phraseMeaning(cell) ?? (/\d/.test(notes) || isAboutOthers(cell) ? null : main);
}

/** Whether an unrecognized heading contains a word for "name". */
export const mentionsName = (heading: string): boolean =>
  /name|naam|nom|nimi|apellid|имя|姓|名|昵称/i.test(heading);

const OTHERS =
  /\b(?:host|organi[sz]\w+|buyer|purchaser|billing|teacher|instructor|tutor|manager|parent|guardian|emergency|partner|company|school|team|group|meeting|session|event|course|class|ticket|project|file|device|country)s?\b|会议|课程|班级|教师|家长|主持|公司/;

/** Whether a heading describes something other than the row's person, such as `Host email` or `Meeting name`. */
export const isAboutOthers = (heading: string): boolean =>
  OTHERS.test(nameWords(heading.replace(/\b(?:as|on|for|in)\b.*/i, '')).join(' '));
