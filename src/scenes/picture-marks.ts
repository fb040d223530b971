// The words that a scene may point at as `mark:word` in the bank and in each picture of keys. A figure lists its own.

import { t } from '../language/translate.ts';
import type { KeyPicture } from './scene-format.ts';

type Marks = Readonly<Record<string, () => string>>;

export const KEY_PICTURE_MARKS: Readonly<Record<KeyPicture | 'bank', Marks>> = {
  bank: {
    primary: () => t('the account that is the primary'),
    total: () => t('the total that a read returns'),
  },
  map: {
    seek: () => t('the field in which a key is sought'),
    asked: () => t('the leaders that the scan asks'),
  },
  versions: {
    found: () => t('the version that answers the read'),
    removed: () => t('the versions that garbage collection has removed'),
    seek: () => t('the read’s Seek'),
    'safe-point': () => t('the safe point'),
  },
  'range-or-hash': {
    range: () => t('the cluster that places keys by range'),
    hash: () => t('the cluster that places keys by hash'),
    asked: () => t('the Regions that the scan asks'),
    busiest: () => t('a Region that gets every new write'),
    scan: () => t('the fields of the scan'),
  },
  'client-map': {
    epoch: () => t('the epochs of the true Regions'),
    stale: () => t('the cached Regions that are out of date'),
    request: () => t('the newest request'),
    rejection: () => t('a store’s rejection'),
  },
  splits: {
    cut: () => t('the place where a Region will be cut'),
  },
  reads: {
    data: () => t('the value in each store’s data'),
    read: () => t('the progress of the read'),
    'read-index': () => t('the read index'),
  },
  locks: {
    checks: () => t('what a reader found at each key'),
    records: () => t('the commit and rollback records'),
  },
};
