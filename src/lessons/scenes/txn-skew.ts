// A lesson on write skew. Two correct transactions together break a constraint, unless they lock the keys that they read.

import { defineScene } from '../../scenes/scene-format.ts';
import { linesOf } from './race-setup.ts';
import { ACCOUNTS_IN_TABLE, ALL_FINISHED } from './table-setup.ts';

const bothOnDuty = (name: string): string[] => [
  ...linesOf('c1', [`begin as ${name}`, 'put amy on', 'put ben on', 'commit']),
  `wait until {${ALL_FINISHED} && quiet()}`,
];

const WHO_STAYS =
  "versions('amy').at(0).value == 'off' && versions('ben').at(0).value == 'off' ? 'nobody' : 'one'";

export const txnSkew = defineScene({
  id: 'txn-skew',
  title: 'Can two correct transactions be wrong together?',
  minutes: 5,
  seed: 3,
  ...ACCOUNTS_IN_TABLE,
  cluster: { ...ACCOUNTS_IN_TABLE.cluster, accounts: [] },
  setup: bothOnDuty('setup'),
  show: ['newest'],
  script: [
    {
      id: 'on-duty',
      do: linesOf('c1', ['begin as Amy', 'get ben']),
      until: 'settled()',
      within: '5s',
      expect: ["client('c1').last.value == 'on'"],
      highlight: ['mark:newest'],
      title: 'One doctor must stay on duty.',
      say: 'Amy and Ben are on duty, and both want to go home. Each runs a transaction that first checks on the other. Amy [sees that Ben is on](mark:newest).',
    },
    {
      id: 'both-look',
      action: { label: 'Let Ben read amy' },
      do: linesOf('c2', ['begin as Ben', 'get amy']),
      until: 'settled()',
      within: '5s',
      expect: ["client('c2').last.value == 'on'"],
      highlight: ['mark:newest'],
      title: 'Each sees the other on duty.',
      say: 'Ben [sees that Amy is on](mark:newest). So it seems fine for either of them to leave.',
    },
    {
      id: 'amy-leaves',
      action: { label: 'Let Amy commit “off”' },
      do: linesOf('c1', ['put amy off', 'commit']),
      until: 'settled()',
      within: '10s',
      expect: ["versions('amy').at(0).value == 'off'"],
      highlight: ['key:amy'],
      title: 'Amy goes home.',
      say: '[amy](key:amy) is off now. What Ben has read is out of date, but he does not know that.',
    },
    {
      id: 'nobody',
      ask: {
        question: 'Ben signs off too. Who is on duty then?',
        options: [
          { id: 'nobody', text: 'Neither of them', note: 'Both transactions commit' },
          {
            id: 'one',
            text: 'One of them',
            note: 'The second transaction fails',
            why: 'A commit checks only the keys that it writes. Ben writes [ben](key:ben), and he has only read [amy](key:amy), so nothing conflicts. This is called write skew.',
          },
        ],
        answer: WHO_STAYS,
        rule: 'Only writes to the same key conflict. A key that was only read can still change.',
        decidedBy: 'txn/write-conflict',
      },
      action: { label: 'Let Ben commit “off”' },
      do: linesOf('c2', ['put ben off', 'commit']),
      until: 'settled()',
      within: '10s',
      highlight: ['key:amy', 'key:ben'],
      title: 'Nobody.',
      say: 'Amy wrote [amy](key:amy) and Ben wrote [ben](key:ben), so nothing conflicts. Each was correct alone. This is called write skew. TiKV allows it, because a commit does not check keys that were only read.',
    },
    {
      id: 'again',
      action: { label: 'Start over, with locks' },
      setup: bothOnDuty('setup2'),
      do: [
        ...linesOf('c1', ['begin as Amy', 'get ben', 'lock ben']),
        ...linesOf('c2', ['begin as Ben', 'get amy', 'lock amy']),
      ],
      until: 'settled()',
      within: '10s',
      expect: ['locks().length == 0', "['amy', 'ben'].every(k => versions(k).at(0).value == 'on')"],
      highlight: ['key:amy', 'key:ben'],
      title: 'The next day, both are on duty again.',
      say: 'This time Amy also asks to lock [ben](key:ben), which she has read, and Ben to lock [amy](key:amy). Nothing is locked yet: their commits will do that.',
    },
    {
      id: 'amy-locks',
      action: { label: 'Let Amy commit “off”' },
      do: linesOf('c1', ['put amy off', 'commit']),
      until: 'settled() && locks().length == 0',
      within: '10s',
      bind: { $left: "position(versions('amy').at(0).commitTs)" },
      expect: ["versions('amy').at(0).value == 'off'"],
      highlight: ['key:amy'],
      title: 'Amy goes home again.',
      say: '[amy](key:amy) changes to off at {{$left}}. As before, Ben has already read that she is on.',
    },
    {
      id: 'remedy',
      ask: {
        question: 'Ben signs off too. Who is on duty now?',
        options: [
          {
            id: 'nobody',
            text: 'Neither of them',
            why: 'Ben’s commit must lock amy now, so it checks amy as if he wrote it. amy changed after he started, so [his commit fails](mark:newest).',
          },
          { id: 'one', text: 'One of them' },
        ],
        answer: WHO_STAYS,
        rule: 'A read that must stay true is locked, as if it were written.',
        decidedBy: { rule: 'txn/write-conflict', holds: true },
      },
      action: { label: 'Let Ben commit “off”' },
      do: linesOf('c2', ['put ben off', 'commit']),
      until: 'settled()',
      within: '10s',
      expect: [
        "!client('c2').last.ok",
        "versions('ben').at(0).value == 'on'",
        "$left > position(txn('Ben').startTs)",
      ],
      highlight: ['mark:newest'],
      title: 'Ben is.',
      say: 'His commit must lock amy, which changed after he started. So [it fails](mark:newest). If he tries again, he reads that Amy has left, and stays.',
    },
  ],
});
