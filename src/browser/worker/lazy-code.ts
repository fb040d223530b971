// The code that the conductor's thread loads only after the first screen, or when a call needs it: the console and the
// replays.

export { readLine } from '../../lab/console/console.ts';
export { runLine, runSetupLine } from '../../lab/run-line.ts';
export { beginOn, inside } from './inside-call.ts';
export { replayTable } from '../protocol/replay-calls.ts';
