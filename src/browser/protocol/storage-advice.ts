// Advice for the user about browser storage problems. Both the page and the simulation thread use it.

import { t } from '../../language/translate.ts';
import type { EngineState } from './protocol.ts';

/** Checks that everything has been saved, so that a reload would lose nothing. */
export const isAllStored = ({ storage, isBehindOnStoring, notices }: EngineState): boolean =>
  storage.kind === 'indexeddb' &&
  !isBehindOnStoring &&
  notices.every(({ kind }) => kind !== 'nothing-stored');

/** Suggests how to free up space, mentioning only things that the user actually has and can delete. */
export function freeSpaceAdvice({ otherClusters, deleted, histories }: EngineState): string {
  if (otherClusters > 0 || deleted !== null)
    return t('To make room, delete another cluster for good.');
  return histories.length > 1
    ? t('To make room, delete a history that you no longer need.')
    : t('To make room, free some space on this device.');
}

export const upgradeWords = (): string =>
  t('A newer version of Loom needs the databases, so this tab stored its work and closed them.');
