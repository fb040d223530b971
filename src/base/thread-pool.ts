// Distributes jobs over a limited number of threads, which the host provides. A thread starts on first use and is then
// reused, because a new one is slow until it has compiled the engine.

type JobTable = Readonly<Record<string, (job: never) => unknown>>;

export interface Pool<Jobs extends JobTable> {
  /** The maximum number of concurrent jobs. Further jobs are queued. */
  readonly size: number;
  work<Kind extends keyof Jobs & string>(
    kind: Kind,
    job: Parameters<Jobs[Kind]>[0],
  ): Promise<Awaited<ReturnType<Jobs[Kind]>>>;
}

export interface PoolThread {
  work(kind: string, job: unknown): Promise<unknown>;
  end(): void;
}

/** Runs a job in the thread that received it. */
export const doJob = async (jobs: JobTable, kind: string, job: unknown): Promise<unknown> =>
  jobs[kind]?.(job as never);

/** Creates a pool that runs its jobs in the caller's thread. */
export const thisThread = <Jobs extends JobTable>(jobs: Jobs): ThreadPool<Jobs> =>
  new ThreadPool(1, async () => ({
    work: (kind, job) => doJob(jobs, kind, job),
    end: () => undefined,
  }));

/** `cancel` rejects unfinished jobs with this error. */
export class Canceled extends Error {
  override readonly name = 'Canceled';
}

interface QueuedJob {
  readonly kind: string;
  readonly job: unknown;
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
}

export class ThreadPool<Jobs extends JobTable> implements Pool<Jobs> {
  readonly size: number;
  readonly #start: () => Promise<PoolThread>;
  readonly #idle: Promise<PoolThread>[] = [];
  readonly #busy = new Map<QueuedJob, Promise<PoolThread>>();
  /** This queue stays short, because callers wait for their results before submitting many more jobs. */
  readonly #waiting: QueuedJob[] = [];

  constructor(size: number, start: () => Promise<PoolThread>) {
    this.size = size;
    this.#start = start;
  }

  work<Kind extends keyof Jobs & string>(
    kind: Kind,
    job: Parameters<Jobs[Kind]>[0],
  ): Promise<Awaited<ReturnType<Jobs[Kind]>>> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ kind, job, resolve, reject });
      this.#dispatch();
    });
  }

  /** Starts every thread now, so that the first jobs do not wait for them. */
  warm(): void {
    while (this.#idle.length + this.#busy.size < this.size) {
      const thread = this.#start();
      // Ignore a startup failure here. It is reported when the thread is given its first job.
      thread.catch(() => undefined);
      this.#idle.push(thread);
    }
  }

  /** Rejects all unfinished jobs and terminates the busy threads. */
  cancel(): void {
    for (const task of [...this.#waiting.splice(0), ...this.#busy.keys()])
      task.reject(new Canceled());
    for (const thread of this.#busy.values()) endThread(thread);
    this.#busy.clear();
  }

  /** Cancels all jobs and terminates all threads. A later job starts a new thread. */
  end(): void {
    this.cancel();
    for (const thread of this.#idle.splice(0)) endThread(thread);
  }

  #dispatch(): void {
    const task = this.#busy.size < this.size ? this.#waiting.shift() : undefined;
    if (task !== undefined) void this.#run(task, this.#idle.pop() ?? this.#start());
  }

  async #run(task: QueuedJob, thread: Promise<PoolThread>): Promise<void> {
    this.#busy.set(task, thread);
    try {
      task.resolve((await (await thread).work(task.kind, task.job)) as never);
      if (this.#busy.delete(task)) this.#idle.push(thread);
    } catch (error) {
      task.reject(error);
      if (this.#busy.delete(task)) endThread(thread);
    }
    this.#dispatch();
  }
}

function endThread(thread: Promise<PoolThread>): void {
  thread.then(
    (started) => started.end(),
    () => undefined,
  );
}
