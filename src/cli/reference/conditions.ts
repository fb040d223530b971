// Generates the manual's tables of condition functions, and of the fields of the records that they return.

import { expressionWords, fieldWords } from '../../lab/conditions/expression-words.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { SCENES } from '../../lessons/catalogue.ts';
import type { World } from '../../projections/state/world.ts';
import { playScene } from '../../scenes/play-scene.ts';
import { SCENE_FILE } from '../../scenes/scene-reader.ts';
import { readData } from '../../scenes/file-format.ts';
import { blocks, code, codes, table, type ManualParts } from './markup.ts';

interface RecordKind {
  readonly functions: readonly string[];
  /** An expression that returns a record of this type in the sample cluster. Its fields must match the documented ones. */
  readonly sample: string;
  /** Descriptions by field name. A key may list several fields, separated by spaces. */
  readonly fields: Readonly<Record<string, string>>;
}

const NODE = {
  id: 'its name, such as `s1`',
  kind: '`store`, `pd` or `client`',
  status: '`up`, `down`, `paused` or `destroyed`',
  up: 'whether its status is `up`',
  incarnation: 'how often it has started',
  generation: 'how many disks it has had',
  writes: 'how many synced disk writes are in progress',
  since: 'when it got its status',
};

export const RECORDS: Readonly<Record<string, RecordKind>> = {
  Region: {
    functions: ['region', 'regions'],
    sample: 'region(1)',
    fields: {
      id: 'its number',
      leader: 'the leader’s store, or null',
      'term commit applied lastIndex': 'the highest of each among its replicas',
      candidates: 'the stores that are campaigning',
      stores:
        'the stores that have a replica. A store that is gone for good counts until its replica is removed',
      voters: 'the stores whose replicas are voters, whether they run or not',
      keys: 'how many keys it holds. With `api raw`, only raw keys count',
      'version confVer': 'its epoch. Splits raise the first, membership changes the second',
    },
  },
  Node: { functions: ['node'], sample: "node('pd1')", fields: NODE },
  Store: {
    functions: ['store', 'stores'],
    sample: "store('s1')",
    fields: {
      ...NODE,
      leads: 'the numbers of the Regions that it thinks it leads',
      regions: 'the numbers of the Regions that it has a replica of',
      pd: 'its state at PD: `Up`, `Disconnected`, `Down`, `Offline` or `Tombstone`',
      zone: 'the name of its zone, or `null`',
    },
  },
  Peer: {
    functions: ['peer'],
    sample: "peer('s1')",
    fields: {
      'store peer': 'its store, and its peer id',
      role: '`follower`, `pre-candidate`, `candidate` or `leader`',
      term: 'its term',
      'vote leader': 'the store that it voted for, and the leader that it knows, or null',
      'commit applied persisted':
        'the index up to which its log is committed, applied, and on disk',
      'firstIndex lastIndex': 'the ends of its log',
      votes: 'the stores that voted for it',
      progress:
        'a leader’s view of each other peer: `peer`, `store`, `matched`, `next`, `state`, `inflight`, `paused`, `pendingSnapshot`, `recentActive`',
    },
  },
  Entry: {
    functions: ['entry'],
    sample: "entry('s1', 1, region(1).commit)",
    fields: {
      'index term': 'its place in the log',
      type: '`empty`, `put`, `delete`, `cas`, `txn` or `admin`. A write outside a transaction also has `key` and, unless it deletes, `value`',
      'persisted committed applied': 'whether it is on disk, committed, and applied on this store',
    },
  },
  Client: {
    functions: ['client'],
    sample: "client('c1')",
    fields: {
      ...NODE,
      trap: 'the step of its next commit at which it will be killed, or null',
      open: 'its operations in progress',
      last: 'its newest operation, or null',
      cached: 'its Region cache, as a list of `region` and `leader`',
    },
  },
  Operation: {
    functions: ['op', 'ops'],
    sample: "client('c1').last",
    fields: {
      'op client': 'its number, and its client',
      'type key': 'what it does, such as `put`, and its key or null',
      'started at': 'when it started, and when it ended or null',
      ended: 'whether it has ended',
      'attempts to': 'how often it was sent, and where to last',
      waiting: 'whether it is waiting to retry',
      ok: 'whether it succeeded. Null until it ends',
      status: '`ok`, `failed`, `undetermined`, `abandoned`, or null',
      value: 'what a read of one key returned, as text',
      pairs: 'what a scan, `read` or `lock` returned, as a list of `[key, value]`',
      sum: 'the total of a scan’s values, or null if one is not a whole number',
      succeeded: 'whether a `cas` swapped',
      reason: 'why it did not succeed',
    },
  },
  Key: {
    functions: ['key'],
    sample: "key('ann')",
    fields: {
      'key exists': 'the key, and whether it has a value',
      value:
        'its value, or null. If both [kinds of keys](console.md#kinds-of-keys) have this name, it is the one that `get` reads',
      region: 'the number of its Region, or null without a value',
    },
  },
  Transaction: {
    functions: ['txn', 'txns'],
    sample: 'txns().at(0)',
    fields: {
      'name client': 'its name, such as `A`, and its client',
      phase: 'one of the phases listed for `txn`',
      'committed ended': 'whether it is committed, and whether it has ended',
      held: 'the step at which its commit waits for `continue`, or null',
      primary: 'its primary key, or null',
      'keys locked': 'the keys that it writes, and those that it has locked',
      'waits conflict':
        'the name of the transaction that it waits for, or conflicted with, or null',
      path: 'its commit protocol: `2pc`, `async` or `1pc`',
      'startTs commitTs': 'its timestamps, as PD issued them',
    },
  },
  Lock: {
    functions: ['lock', 'locks'],
    sample: 'locks().at(0)',
    fields: {
      'key region': 'the locked key, and its Region',
      'txn client': 'the name of its transaction, and that transaction’s client',
      primary: 'the transaction’s primary key',
      expired: 'whether its time to live is over',
      waiting: 'the names of the transactions that wait for it',
    },
  },
  Version: {
    functions: ['versions'],
    sample: "versions('ann').at(0)",
    fields: {
      value: 'the value as text, or null for a delete',
      'startTs commitTs': 'the timestamps of the transaction that wrote it',
    },
  },
  Link: {
    functions: ['link'],
    sample: "link('s1', 's2')",
    fields: {
      'from to': 'its ends. Each direction is a link of its own',
      cut: 'whether it is cut',
      'sent delivered lost': 'counts of messages',
      lossPerMillion: 'its loss rate',
      'latency jitter': 'in milliseconds',
    },
  },
  Message: {
    functions: ['messages'],
    sample: 'messages().at(0)',
    fields: {
      id: 'its id, such as `s1#42`',
      'from to': 'its sender and receiver',
      kind: 'such as `append`, `heartbeat`, `vote`, `vote-answer`, `snapshot`, `client` or `pd`',
      label: 'a few words about it',
      'region term': 'its Region and term, or null',
      entries: 'how many log entries it carries',
    },
  },
  Operator: {
    functions: ['operators'],
    sample: 'operators().at(0)',
    fields: {
      'id region': 'its number, and its Region',
      'desc reason': 'PD’s name for it, and the kind of reason that PD had',
      'step steps': 'the index of the current step, and the types of all steps',
      since: 'when PD created it',
    },
  },
  Traffic: {
    functions: ['traffic'],
    sample: 'traffic()',
    fields: {
      wanted: 'requests a second that the loads wanted, including those that they had to skip',
      'done failed': 'requests a second that succeeded, and that did not',
      skipped: 'requests a second that the loads never sent, because too many were under way',
      'median p99': 'the median and the 99th percentile of a request’s time, or null without one',
    },
  },
  Processor: {
    functions: ['cpu'],
    sample: "cpu('s1')",
    fields: {
      busy: 'the share of the time that it worked, from 0 to 1. It is 0 unless `cpu.request-time` is set',
      'serving copying': 'the parts of `busy` spent on requests, and on entries from leaders',
      queue: 'the mean number of requests in its queue',
      waited: 'a request’s mean time in the queue, including its own turn, or null without one',
      'served copied': 'requests answered and entries copied, per second',
      refused: 'answers of `ServerIsBusy`, per second',
    },
  },
  Scheduler: {
    functions: ['schedulers'],
    sample: 'schedulers().at(0)',
    fields: {
      name: 'PD’s name for it',
      paused: 'whether it is paused',
      stores: 'the stores that it is configured for',
    },
  },
};

export async function conditionParts(): Promise<ManualParts> {
  const lab = await sampleLab();
  const rows = expressionWords(lab.world).map(({ text, means }) => {
    const name = text.replace(/\(.*/, '');
    const [usage = '', meaning = ''] = name === 'now' ? [name, means] : means.split(/: (.*)/s);
    const [title] = Object.entries(RECORDS).find(([, kind]) => kind.functions.includes(name)) ?? [];
    return [code(usage), meaning, title ? `[${title}](#${title.toLowerCase()})` : ''];
  });
  const sections: string[] = [];
  for (const [title, kind] of Object.entries(RECORDS)) {
    await lab.until(`${kind.sample} != null`);
    sections.push(section(title, kind, lab.world));
  }
  return {
    functions: table(['Function', 'What it gives', 'Fields'], rows),
    records: blocks(...sections),
  };
}

function section(title: string, { functions, sample, fields }: RecordKind, world: World): string {
  const real = fieldWords(sample, world).map(({ text }) => text);
  const listed = Object.keys(fields).flatMap((names) => names.split(' '));
  if (real.toSorted().join() !== listed.toSorted().join())
    throw new Error(
      `${sample} has the fields [${real.join(', ')}]. List them in src/cli/reference/conditions.ts.`,
    );
  const rows = Object.entries(fields).map(([names, meaning]) => [codes(names.split(' ')), meaning]);
  return blocks(`### ${title}`, `From ${codes(functions)}.`, table(['Field', 'Meaning'], rows));
}

/** Creates a sample cluster that is in the middle of a commit, so that it has locks, and adds a PD operator. */
async function sampleLab(): Promise<ClusterLab> {
  const read = readData(
    SCENE_FILE,
    SCENES.find(({ id }) => id === 'txn-two-keys'),
  );
  if (!read.ok) throw new Error(read.problem.message);
  const { lab } = await playScene(read.scene, { steps: 3 });
  await lab.run('operator add remove-peer r1 s2');
  return lab;
}
