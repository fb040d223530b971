// Says which keys a load can write, so that a name is not also used for the other kind of key.

import type { Bytes } from '../../base/bytes.ts';
import { PEOPLE } from '../../base/people.ts';
import type { Load } from './load.ts';
import { keysOfLoad } from './requests-load.ts';
import { GROWING_PREFIX, ONE_KEY, trafficOptions } from './traffic.ts';

export function mayWrite(load: Load, key: Bytes): boolean {
  switch (load.kind) {
    case 'uniform':
    case 'hot':
      return /^key0\d{3}$/.test(key);
    case 'append':
      return /^log\d{6}$/.test(key);
    case 'names': {
      const [, name = '', round = ''] = /^([a-z]+)(\d*)$/.exec(key) ?? [];
      const isAhead = Number(round || 1) >= (load.round ?? 1);
      return isAhead && PEOPLE.includes(name) && load.except?.includes(key) !== true;
    }
    case 'keys':
      return keysOfLoad(load).includes(key);
    // A transfer fails if an account is missing, so it creates no key.
    case 'transfers':
    case 'one-account':
      return false;
    case 'traffic': {
      const { keys } = trafficOptions(load);
      if (keys === 'growing') return key.startsWith(GROWING_PREFIX) && /\d{8}$/.test(key);
      return keys === 'one' ? key === ONE_KEY : PEOPLE.includes(key);
    }
  }
}
