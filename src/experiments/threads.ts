// The thread pool type on which experiments and Odds run. The page and the CLI each provide an implementation.

import type { Pool } from '../base/thread-pool.ts';
import type { Jobs } from './jobs.ts';

export type Threads = Pool<Jobs>;
