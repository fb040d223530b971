// The conditions that the challenges about lost writes and stale reads share. They hold for any client, key and value.

/** Holds once a write is confirmed, apart from the first `scripted` operations, which the challenge's script issues. */
export const writeIsConfirmed = (scripted: number): string =>
  `ops().some(o => o.op > ${scripted} && o.type == 'put' && o.ok)`;

/** Holds if the write `w` was confirmed before the read `r` of the same key began. */
const PRECEDES_READ =
  "w.type == 'put' && w.ok && w.key == op(r.op).key && w.at <= op(r.op).started";

/** Holds if the read `r` returned the value of `w`, or of another write that may have come after it. */
const READ_IS_CURRENT =
  "seen('client/op-started', x => x.request.type == 'put' && x.request.key == r.request.key && x.request.value == r.outcome.result.value && !(op(x.op).ok && op(x.op).at <= w.started))";

/** Holds once a read has missed a confirmed write. `aboutWrite` is a further condition on that write, named `w`. */
export const readMissesWrite = (aboutWrite = 'true'): string =>
  `seen('client/op-ended', r => r.request.type == 'get' && r.outcome.status == 'ok' && ops().some(w => ${PRECEDES_READ} && ${aboutWrite} && !${READ_IS_CURRENT}))`;
