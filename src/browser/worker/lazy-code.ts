// The console and replay code, which the simulation thread loads after the first screen or when a call needs it.

export { readLine } from '../../lab/console/console.ts';
export { runLine, runSetupLine } from '../../lab/run-line.ts';
export { beginOn, inside } from './inside-call.ts';
export { replayTable } from '../protocol/replay-calls.ts';
