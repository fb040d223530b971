// Lists the current challenges. `catalogue.ts` collects every export of this file, and puts them in course order.

export { caseLostWrite } from './case-lost-write.ts';
export { caseWrongTotal } from './case-wrong-total.ts';
export { forceSnapshot } from './force-snapshot.ts';
export { keepThePromise } from './keep-the-promise.ts';
export { KEEP_UP } from './keep-up.ts';
export { leaveALock } from './leave-a-lock.ts';
export { loseAWrite } from './lose-a-write.ts';
export { noWinner } from './no-winner.ts';
export { readOld } from './read-old.ts';
export { stopWrites } from './stop-writes.ts';
export { twoLeaders } from './two-leaders.ts';
export { wrongTotal } from './wrong-total.ts';
