// What the headings and labels in a table of people mean, in the common languages of platforms and sign-up forms.
//
// Untranslated file: these words are read, and never shown.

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
  name: `name, names, full name, display name, first last name, first name last name, last name first name,
    name first last, name last first, name surname, first name surname, vollständiger name, vor nachname,
    nom complet, nom prénom, prénom nom, nombre completo, nombre apellido, nombre apellidos, apellidos nombre,
    nome completo, nome e cognome, naam, volledige naam, namn, navn, nimi, imię i nazwisko, ad soyad, adı soyadı,
    фио, полное имя, họ và tên, الاسم الكامل, 姓名, 全名, 氏名, 名前, お名前, 성명`,
  /** A column with such a heading may also hold numbers or answers. */
  person: `student, learner, participant, attendee, registrant, guest, member, who,
    teilnehmer, teilnehmerin, étudiant, élève, estudiante, alumno, participante, aluno, studente, студент, 学生, 學生`,
  email: `email, email address, mail, e-mail-adresse, courriel, adresse de courriel, adresse e-mail, correo,
    correo electrónico, dirección de correo, dirección de correo electrónico, dirección email, endereço de email,
    indirizzo email, e-mailadres, adres e-mail, e-postadress, адрес электронной почты, 邮箱, 电子邮箱, 电子邮件,
    电子邮件地址, 電子郵件, メールアドレス, 이메일, 이메일 주소`,
  id: `id, id number, student number, user id, user number, sis user id, sis login id, identifier, username, login,
    matrikelnummer, id-nummer, anmeldename, benutzername, identifiant, numéro d’identification, nom d’utilisateur,
    identificador, número de id, nombre de usuario, número de identificação, nome de usuário, codice identificativo,
    идентификатор, 学号, 學號, 用户名, 标识符, 識別碼, 学籍番号, 학번`,
  grade: `grade, score, bewertung, calificación, valutazione, cijfer, betyg, ocena, оценка, 成绩, 成績, 評点`,
  maximum: `maximum grade, max grade, bestwertung, note maximale, calificación máxima, nota máxima, avaliação máxima,
    voto massimo, valutazione massima, maximumcijfer, maximalt betyg, maksymalna ocena, максимальная оценка,
    bestbewertung, 最高成绩, 最高成績, 最高分, 最高分數, 最大評点`,
  scale: 'scale, skala, bewertungsskala, barème, escala, scala, schaal, шкала',
  points: `points, points possible, possible points, max points, maximum points, total points, max score, out of,
    punkte, mögliche punkte, points possibles, puntos, puntos posibles, pontos, pontos possíveis, punti, punten,
    punkty, баллы, 分数, 满分, 点数, 配点, 점수`,
  date: 'date, due, due date, datum, fecha, fecha de entrega, data, дата, 日期, 日付, 날짜',
  /** These columns have words that could pass for names. */
  group: `team, team name, group, groups, section, role, job title, status, company, company name, organization,
    institution, department, city, gruppe, abteilung, groupe, grupo, institución, departamento, département,
    instituição, istituzione, dipartimento, instituut, afdeling, 班级, 机构, 部门`,
  other: 'timestamp, answer, submission, hand-in, online text',
};

export type Meaning = keyof typeof WORDS;

/** Forms put these words around a heading, as in `What is your name? (required)`. */
const FILLER =
  /^(?:whats?|is|please|enter|your|(?:student|learner|participant|attendee)s?|legal|required|optional|and|und|et|y|dein|ihr|votre|[st]u|seu|del?|do|estudiante|alumno|aluno)$/;
const LINK = /^(?:(?:\w+ ){0,3}(?:link|url)s?|response(?: \d+)?)$/;

const MEANINGS = new Map(
  Object.entries(WORDS).flatMap(([meaning, list]) =>
    list.split(',').map((text) => [nameWords(text).join(''), meaning as Meaning] as const),
  ),
);

/** Case, accents, spaces and punctuation do not matter. */
export function meaningOf(cell: string): Meaning | null {
  if (cell.length >= 80) return null;
  const words = nameWords(cell);
  if (LINK.test(words.join(' '))) return 'other';
  const bare = words
    .filter((word) => !FILLER.test(word))
    .join('')
    .replace(/^(?:students?|学生|學生|[你您]的)/, '');
  return MEANINGS.get(words.join('')) ?? MEANINGS.get(bare) ?? null;
}
