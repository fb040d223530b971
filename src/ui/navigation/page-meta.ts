// Reads the meta tags that a SCORM package (grading/scorm.ts) or a file packaged for a class (grading/class-file.ts) adds
// to the page.

/** Tests in Node have no document. */
const contents = (name: string): string[] =>
  [...(globalThis.document?.querySelectorAll<HTMLMetaElement>(`meta[name="${name}"]`) ?? [])].map(
    ({ content }) => content,
  );

/** The encoded assignment of a SCORM package. */
export const packagedAssignment = (): string | undefined => contents('loom-assignment')[0];

/** The query and fragment at which a file for a class opens. */
export const openingAddress = (): string | undefined => contents('loom-opens')[0];

/** The links of the lessons in a file for a class. */
export const carriedLessons = (): string[] => contents('loom-lesson');

/**
 * Whether this page links to the teachers' pages and the editor, which show solutions. A copy made for a class does not,
 * although their URLs still work in it.
 */
export const offersTeaching = (): boolean =>
  openingAddress() === undefined && packagedAssignment() === undefined;
