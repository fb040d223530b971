// An assignment as a SCORM 1.2 package: the built page, which carries the assignment, and a manifest.

import { strFromU8, strToU8, zipSync } from 'fflate';
import { assignmentBody } from './assignment-link.ts';
import { studentsCopy, type Assignment } from './assignment.ts';

/** The name of the `meta` element by which the page knows that it runs in a learning platform. */
export const PACKAGED = 'loom-assignment';

/** XML 1.0 has no way to write most control characters. */
const xml = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ')
    .replaceAll(/[<>&"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

// There is no mastery score: a platform would use it to fail a student who only takes a break.
// Untranslated: a platform reads this XML.
const manifestOf = ({ id, title }: Assignment, files: readonly string[]): string =>
  `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="loom-${id}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${xml(title)}</title>
      <item identifier="assignment" identifierref="page" isvisible="true">
        <title>${xml(title)}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
${files.map((file) => `      <file href="${xml(file)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;

/** `read` gives a file of the built page by its path. */
export async function scormPackage(
  assignment: Assignment,
  read: (path: string) => Uint8Array | Promise<Uint8Array>,
): Promise<Uint8Array> {
  const listed = JSON.parse(strFromU8(await read('files.json'))) as string[];
  const paths = ['files.json', ...listed];
  const files = await Promise.all(paths.map(async (path) => [path, await read(path)] as const));
  const body = assignmentBody(studentsCopy(assignment, { scoresItself: true }));
  // Platforms add to a launch address or rewrite it, so the assignment is in the page itself.
  // Untranslated: this is HTML.
  const page = strFromU8(await read('index.html')).replace(
    '</head>',
    `<meta name="${PACKAGED}" content="${body}">\n</head>`,
  );
  return zipSync({
    'imsmanifest.xml': strToU8(manifestOf(assignment, ['index.html', ...paths])),
    'index.html': strToU8(page),
    ...Object.fromEntries(files),
  });
}
