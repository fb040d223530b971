// Reads the meta tags added by a SCORM package (grading/scorm.ts) or a build for a class (grading/class-file.ts).

/** Returns the contents of the meta tags with this name, or nothing in Node tests, which have no document. */
const contents = (name: string): string[] =>
  [...(globalThis.document?.querySelectorAll<HTMLMetaElement>(`meta[name="${name}"]`) ?? [])].map(
    ({ content }) => content,
  );

/** The encoded assignment of a SCORM package. */
export const packagedAssignment = (): string | undefined => contents('loom-assignment')[0];

/** The initial query and fragment for a build packaged for a class. */
export const openingAddress = (): string | undefined => contents('loom-opens')[0];

/** The encoded lessons included in a build packaged for a class. */
export const carriedLessons = (): string[] => contents('loom-lesson');

/**
 * Whether this page links to the teachers' pages and the editor, which show solutions. A copy made for a class does not,
 * although their URLs still work in it.
 */
export const offersTeaching = (): boolean =>
  openingAddress() === undefined && packagedAssignment() === undefined;
