// Defines the operations in the client request form, each with its description and fields.

import { perLanguage, t } from '../../../language/translate.ts';
import type { FormVerb } from './request-line.ts';

interface Field {
  readonly name: string;
  readonly label: string;
  /** The field's placeholder. */
  readonly example?: string;
}

interface Operation {
  readonly verb: FormVerb;
  /** A short description, such as “write a value”. */
  readonly means: string;
  readonly fields: readonly Field[];
}

export const operations = perLanguage((): readonly Operation[] => {
  const key = { name: 'key', label: t('key') };
  const pair = [key, { name: 'value', label: t('value') }];
  const range = [
    { name: 'key', label: t('from key') },
    { name: 'to', label: t('before key') },
  ];
  const aged = [key, { name: 'age', label: t('age'), example: '3s' }];
  const swap = [
    key,
    { name: 'previous', label: t('only if it is'), example: t('absent') },
    { name: 'value', label: t('new value') },
  ];
  const transfer = [
    { name: 'amount', label: t('amount') },
    { name: 'payer', label: t('from') },
    { name: 'payee', label: t('to') },
  ];
  return [
    { verb: 'put', means: t('write a value'), fields: pair },
    { verb: 'get', means: t('read a value'), fields: [key] },
    // Untranslated: the verb is a console command.
    { verb: 'read --stale', means: t('read an old value from one replica'), fields: aged },
    { verb: 'delete', means: t('remove a key'), fields: [key] },
    { verb: 'scan', means: t('read a range'), fields: range },
    { verb: 'move', means: t('move money in a transaction'), fields: transfer },
    { verb: 'cas', means: t('compare and swap'), fields: swap },
    // Untranslated: the verb is a console command.
    {
      verb: 'read --max-stale',
      means: t('read as fresh as the nearest replica can'),
      fields: aged,
    },
  ];
});
