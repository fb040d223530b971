// Packages an assignment as SCORM 1.2: the production build with the assignment embedded, plus a manifest.

import { strFromU8, strToU8, zipSync } from 'fflate';
import { assignmentBody } from './assignment-link.ts';
import { studentsCopy, type Assignment } from './assignment.ts';
import { builtFiles, escapedMarkup, withMeta, type ReadBuilt } from './built-files.ts';
import { withNoScriptAdvice } from './no-scripts.ts';
import { mainText } from '../language/authored.ts';

// Omits the SCORM mastery score, because a platform would use it to fail a student who merely takes a break.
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
      <title>${escapedMarkup(mainText(title))}</title>
      <item identifier="assignment" identifierref="page" isvisible="true">
        <title>${escapedMarkup(mainText(title))}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
${files.map((file) => `      <file href="${escapedMarkup(file)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;

export async function scormPackage(assignment: Assignment, read: ReadBuilt): Promise<Uint8Array> {
  const files = await builtFiles(read);
  const body = assignmentBody(studentsCopy(assignment, { scoresItself: true }));
  // Embed the assignment in the page rather than the URL, because learning platforms modify the launch URL.
  const page = withMeta(strFromU8(files['index.html'] ?? new Uint8Array()), [
    ['loom-assignment', body],
  ]);
  return zipSync({
    'imsmanifest.xml': strToU8(manifestOf(assignment, Object.keys(files))),
    ...files,
    'index.html': strToU8(withNoScriptAdvice(page, 'scorm', assignment.title, files)),
  });
}
