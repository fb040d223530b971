// The threads on which experiments and odds run. The page and the command line each bring their own.

import type { Pool } from '../base/thread-pool.ts';
import type { Jobs } from './jobs.ts';

export type Threads = Pool<Jobs>;
