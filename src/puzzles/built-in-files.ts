// The built-in puzzles, easiest first. They are kept in their file format, so that the course map can list them without
// loading the parser.
// Untranslated file: a language's file translates these texts under `texts`.

/** Submissions refer to puzzles by id. Rewording is safe, but different steps, goals or allowed changes need a new id. */
export const PUZZLE_FILES = [
  {
    id: 'lost-deposit',
    title: 'The lost deposit',
    story: 'Ann has 100. Her salary of 50 and a gift of 20 arrive at the same time.',
    roles: ['pays in 50', 'pays in 20'],
    schedule: 'ann=100 r1(ann) w1(ann=ann+50) c1 r2(ann) w2(ann=ann+20) c2',
    mode: 'none',
    harm: 'Ann ends up with less than 170.',
    allow: { modes: true },
    hints: {
      break: ['Each deposit adds to the balance that it read. What if both read the same one?'],
      fix: [
        'Locking only the write is too late, because the old balance has been read by then.',
        'One mode checks for conflicts at the commit, and another locks before it reads.',
      ],
    },
    afterword:
      'The bug was a lost update: both deposits started from 100, and the later write erased the earlier one. Now no deposit can commit a sum that it computed from an outdated balance. It either waits for the new balance, or fails and can try again.',
  },
  {
    id: 'last-seat',
    title: 'The last seat',
    story:
      'Only seat 7 is left. Ann and Bob each check that it is free, and then take it. Every write locks its key.',
    roles: ['sells to Ann', 'sells to Bob'],
    schedule:
      "seat7='free' r1(seat7) w1(seat7='Ann' if seat7 == 'free') c1 r2(seat7) w2(seat7='Bob' if seat7 == 'free') c2",
    mode: 'pessimistic',
    harm: 'Seat 7 is sold twice.',
    avoid: ['failure'],
    allow: { modes: ['read-committed', 'optimistic'], locks: true },
    hints: {
      break: ['A lock makes the second write wait, but does not make it check again.'],
      fix: [
        'An optimistic sale fails at its commit, and here nobody may fail.',
        'The check has to hold the lock too, in both programs.',
      ],
    },
    afterword:
      'The bug was a lost update: each sale checked a value that could still change. A locking read, SQL’s SELECT … FOR UPDATE, waits for the other sale and then gets the newest value. So the second buyer sees that the seat is taken, and nobody fails.',
  },
  {
    id: 'quiet-audit',
    title: 'The quiet audit',
    story:
      'Ann sends Bob 30 while an audit adds up their accounts, which hold 200 together. It reads only committed values.',
    roles: ['moves 30', 'adds up both'],
    schedule: 'ann=100 bob=100 r1(ann) r1(bob) w1(ann=ann-30) w1(bob=bob+30) c1 r2(ann) r2(bob) c2',
    mode: 'read-committed',
    harm: 'The audit finds 230.',
    avoid: ['T2 waits', 'failure'],
    allow: { modes: true, locks: true },
    hints: {
      break: [
        'The audit sees neither of the transfer’s writes before its commit, and both afterward.',
        'Put the transfer’s commit between the audit’s two reads.',
      ],
      fix: [
        'An audit that takes locks may have to wait for them.',
        'TiKV keeps old versions. Which modes read them?',
      ],
    },
    afterword:
      'The bug was read skew: the audit saw one account before the transfer, and the other after it. Now it reads both from the snapshot at its start timestamp. TiKV keeps the old versions, so the audit needs no lock.',
  },
  {
    id: 'crossed-transfers',
    title: 'Crossed transfers',
    story:
      'Ann sends Bob 30 while Bob sends Ann 10. Each transfer locks the sender’s account, and then the receiver’s.',
    roles: ['Ann pays Bob', 'Bob pays Ann'],
    schedule:
      'ann=100 bob=100 l1(ann) l1(bob) w1(ann=ann-30) w1(bob=bob+30) c1 l2(bob) l2(ann) w2(bob=bob-10) w2(ann=ann+10) c2',
    mode: 'pessimistic',
    break: 'deadlock',
    harm: 'Each transfer waits for the other.',
    avoid: ['failure'],
    allow: { modes: true, moves: true },
    hints: {
      break: ['Let each transfer take the lock that the other one needs next.'],
      fix: [
        'No mode is enough: without waiting, one transfer has to fail.',
        'What if both transfers needed the same lock first?',
      ],
    },
    afterword:
      'The bug was a deadlock: each transfer held the lock that the other needed, so TiKV had to make one fail. Now both lock the accounts in the same order. The one that comes second holds nothing while it waits, so no circle can form.',
  },
  {
    id: 'on-call',
    title: 'Who is on call?',
    story:
      'Amy and Dee are on call (1), and each may go home (0) if another doctor stays. Amy goes through the whole roster, and even locks Dee’s entry. Dee only checks on Amy.',
    roles: ['Amy leaves', 'Dee leaves'],
    schedule:
      'amy=1 ben=0 cal=0 dee=1 r1(amy) r1(ben) r1(cal) l1(dee) w1(amy=0 if amy+ben+cal+dee > 1) c1 r2(amy) w2(dee=0 if amy == 1) c2',
    mode: 'pessimistic',
    harm: 'Both doctors go home.',
    avoid: ['deadlock'],
    allow: { locks: true, moves: true },
    hints: {
      break: [
        'Amy has to lock Dee’s entry before Dee writes it.',
        'Dee has to read before Amy commits.',
      ],
      fix: [
        'Dee decides from a read that locks nothing.',
        'If Dee locks amy and then dee, in which order does Amy need those locks?',
      ],
    },
    afterword:
      'The bug was write skew: each doctor read the other’s entry and wrote only her own, so no two writes ever conflicted. A snapshot does not prevent that. Now each locks the entry that her decision depends on, and both lock amy before dee, so they cannot deadlock.',
  },
  {
    id: 'double-booking',
    title: 'The double booking',
    story:
      'Ann and Bob want the only meeting room. Each scans the bookings, which are the keys from a to m, looks up the room’s number, and books it if the scan found nothing.',
    roles: ['books for Ann', 'books for Bob'],
    schedule:
      'room=12 s1(a..m) r1(room) i1(ann=room if count == 0) c1 s2(a..m) r2(room) i2(bob=room if count == 0) c2',
    mode: 'lock-reads',
    harm: 'Room 12 is booked twice.',
    avoid: ['failure'],
    allow: { modes: true, locks: true, moves: true },
    hints: {
      break: ['A scan locks only the keys that it finds.'],
      fix: [
        'A booking that does not exist yet cannot be locked. Which key can?',
        'A lock protects only the steps after it.',
        'After its wait, the scan has to see the other booking. A snapshot from before the wait does not.',
      ],
    },
    afterword:
      'The bug was a phantom: each scan missed a key that did not exist yet, and TiKV has no gap locks. Now the room’s key protects the missing bookings. Each transaction locks it first, and read committed gives the scan a fresh timestamp, so it sees the booking that it waited for.',
  },
] as const;
