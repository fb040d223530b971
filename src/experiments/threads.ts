// The thread pool type used by experiments and the Odds screen. The page and the CLI each provide an implementation.

import type { Pool } from '../base/thread-pool.ts';
import type { Jobs } from './jobs.ts';

export type Threads = Pool<Jobs>;
