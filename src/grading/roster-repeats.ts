// Finds duplicate students in a roster, such as a second sign-up or a later section of a meeting report.

import type { PersonRow } from './files/columns.ts';
import type { Person } from './files/people.ts';
import type { SheetRow } from './files/table.ts';
import { nameKey } from './names.ts';

/**
 * Returns an identifier for a person. Prefers the email address, because a form's ID may be just a response number. IDs
 * without digits are ignored as possible placeholders.
 */
const identifierOf = ({ email, id }: Person): string =>
  email.toLowerCase() || (/\d/.test(id) ? id : '');

const keyOf = (person: Person): string => `${nameKey(person.name)}\n${identifierOf(person)}`;

/** Groups the items by person. A matching name alone is not enough to merge two items. */
export function byPerson<T extends { readonly person: Person }>(all: readonly T[]): [T, ...T[]][] {
  const groups = new Map<string | T, [T, ...T[]]>();
  // Ignore IDs that appear with different names, because they identify a meeting or class rather than a person.
  const nameById = new Map(all.map(({ person }) => [person.id, nameKey(person.name)]));
  const shared = new Set(
    all.flatMap(({ person: { id, name } }) => (nameById.get(id) === nameKey(name) ? [] : [id])),
  );
  for (const each of all) {
    const identifier = identifierOf(each.person);
    const key = identifier === '' || shared.has(identifier) ? each : keyOf(each.person);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [each]);
    else group.push(each);
  }
  return [...groups.values()];
}

/** Drops the later sections of a meeting attendance report, with their titles and headers, where they repeat attendees. */
export function withoutRepeatedSections(
  rows: readonly PersonRow[],
  header: SheetRow | null,
  names: readonly number[],
): readonly PersonRow[] {
  const isHeader = (row?: PersonRow): boolean =>
    row?.person.email === '' &&
    names.length > 0 &&
    names.every((at) => row.cells[at] && row.cells[at] === header?.cells[at]);
  const end = rows.findIndex(isHeader);
  if (end < 0) return rows;
  const above = new Set(
    rows
      .slice(0, end)
      .flatMap(({ person }) => [person, { ...person, email: '', id: '' }].map(keyOf)),
  );
  return rows.filter((row, i) => {
    const isTitle = row.cells.filter(Boolean).length === 1 && isHeader(rows[i + 1]);
    return !isTitle && !isHeader(row) && (i < end || !above.has(keyOf(row.person)));
  });
}
