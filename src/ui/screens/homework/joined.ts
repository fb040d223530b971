// The assignments that a student has opened in this browser, each with the name that was given last.

import { t } from '../../../language/translate.ts';
import { parseJson } from '../../platform/memory.ts';
import { storedCollection } from '../../platform/stored-collection.ts';
import { isText, type Text } from '../../../language/authored.ts';
import { isRecord } from '../../../base/plain.ts';

interface Joined {
  readonly title: Text;
  /** The encoded assignment, as its link has it. */
  readonly body: string;
  readonly by: string;
}

/** Each entry is named by `storageNameOf` its assignment. */
export const joined = storedCollection<Joined>('homework', (text, name) => {
  const data = parseJson(text);
  const { title, body, by } = isRecord(data) ? data : {};
  return isText(title) && typeof body === 'string'
    ? { ok: true, value: { title, body, by: typeof by === 'string' ? by : '' } }
    : { ok: false, name: t('Assignment {name}', { name }), reason: t('It has an unknown form.') };
});
