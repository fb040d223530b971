// Exposes the engine to the external conformance cases, through one adapter per area. The adapters contain no logic of
// their own.

export { encodeKeyHex, TxnStore } from './conformance/conformance-txn.ts';
export * from './conformance/conformance-raft.ts';
export { TxnCluster } from './conformance/conformance-client.ts';
