// The engine as the outside cases address it. Each chapter adapts itself; nothing is decided here.

export { encodeKeyHex, TxnStore } from './conformance/conformance-txn.ts';
export * from './conformance/conformance-raft.ts';
export { TxnCluster } from './conformance/conformance-client.ts';
