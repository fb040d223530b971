// Declares the Protocol Buffers messages of a store's service, limited to what Loom reads or writes. Names and field
// numbers come from kvproto (kvrpcpb, errorpb, tikvpb). codec.ts explains the notation.

const context = '1 Context';
const regionError = '1 errorpb.Error';
const keyAnswer = { regionError, error: '2 KeyError' } as const;
const rawAnswer = { regionError, error: '2 string' } as const;
const isTxnFile = '100 lacked';

// oxfmt-ignore
export const KV_MESSAGES = {
  Context: {
    regionId: '1 uint', regionEpoch: '2 RegionEpoch', peer: '3 Peer', term: '5 uint', isolationLevel: '7 IsolationLevel',
    replicaRead: '12 bool', resolvedLocks: '13 ts[]', staleRead: '17 bool', resourceGroupTag: '18 bytes',
    isRetryRequest: '20 bool', apiVersion: '21 APIVersion', committedLocks: '22 ts[]', keyspaceName: '31 string',
    keyspaceId: '32 uint', clusterId: '35 uint', keyspaceIdentity: '38 lacked',
  },
  KvPair: { error: '1 KeyError', key: '2 bytes', value: '3 bytes' },
  KeyRange: { startKey: '1 bytes', endKey: '2 bytes' },
  Mutation: { op: '1 Op', key: '2 bytes', value: '3 bytes', assertion: '4 Assertion' },
  TxnInfo: { txn: '1 ts', status: '2 ts', isTxnFile },
  LockInfo: {
    primaryLock: '1 bytes', lockVersion: '2 ts', key: '3 bytes', lockTtl: '4 uint', txnSize: '5 uint', lockType: '6 Op',
    lockForUpdateTs: '7 ts', useAsyncCommit: '8 bool', minCommitTs: '9 ts', secondaries: '10 bytes[]',
  },

  GetRequest: { context, key: '2 bytes', version: '3 ts', needCommitTs: '4 lacked' },
  GetResponse: { ...keyAnswer, value: '3 bytes', notFound: '4 bool' },
  BatchGetRequest: { context, keys: '2 bytes[]', version: '3 ts', needCommitTs: '4 lacked' },
  BatchGetResponse: { regionError, pairs: '2 KvPair[]', error: '5 KeyError' },
  ScanRequest: {
    context, startKey: '2 bytes', limit: '3 uint', version: '4 ts', keyOnly: '5 bool', reverse: '6 bool',
    endKey: '7 bytes', sampleStep: '8 lacked',
  },
  ScanResponse: { regionError, pairs: '2 KvPair[]', error: '3 KeyError' },
  PrewriteRequest: {
    context, mutations: '2 Mutation[]', primaryLock: '3 bytes', startVersion: '4 ts', lockTtl: '5 uint',
    skipConstraintCheck: '6 lacked', pessimisticActions: '7 PessimisticAction[]', txnSize: '8 uint', forUpdateTs: '9 ts',
    minCommitTs: '10 ts', useAsyncCommit: '11 bool', secondaries: '12 bytes[]', tryOnePc: '13 bool', maxCommitTs: '14 ts',
    assertionLevel: '15 AssertionLevel', forUpdateTsConstraints: '16 ForUpdateTSConstraint[]', txnFileChunks: '100 lacked',
  },
  ForUpdateTSConstraint: { index: '1 uint', expectedForUpdateTs: '2 ts' },
  PrewriteResponse: { regionError, errors: '2 KeyError[]', minCommitTs: '3 ts', onePcCommitTs: '4 ts' },
  PessimisticLockRequest: {
    context, mutations: '2 Mutation[]', primaryLock: '3 bytes', startVersion: '4 ts', lockTtl: '5 uint',
    forUpdateTs: '6 ts', isFirstLock: '7 hint', waitTimeout: '8 int', force: '9 lacked', returnValues: '10 bool',
    minCommitTs: '11 ts', checkExistence: '12 bool', lockOnlyIfExists: '13 bool', wakeUpMode: '14 PessimisticLockWakeUpMode',
  },
  PessimisticLockKeyResult: {
    type: '1 PessimisticLockKeyResultType', value: '2 bytes', existence: '3 bool', lockedWithConflictTs: '4 ts',
  },
  PessimisticLockResponse: {
    regionError, errors: '2 KeyError[]', values: '5 bytes[]', notFounds: '6 bool[]', results: '8 PessimisticLockKeyResult[]',
  },
  PessimisticRollbackRequest: { context, startVersion: '2 ts', forUpdateTs: '3 ts', keys: '4 bytes[]' },
  PessimisticRollbackResponse: { regionError, errors: '2 KeyError[]' },
  // `minCommitTs` is ignored, because TiKV uses it only for pipelined transactions, which Loom does not support.
  TxnHeartBeatRequest: {
    context, primaryLock: '2 bytes', startVersion: '3 ts', adviseLockTtl: '4 uint', minCommitTs: '5 hint', isTxnFile,
  },
  TxnHeartBeatResponse: { ...keyAnswer, lockTtl: '3 uint' },
  CheckTxnStatusRequest: {
    context, primaryKey: '2 bytes', lockTs: '3 ts', callerStartTs: '4 ts', currentTs: '5 ts', rollbackIfNotExist: '6 bool',
    forceSyncCommit: '7 bool', resolvingPessimisticLock: '8 bool', verifyIsPrimary: '9 bool', isTxnFile,
  },
  CheckTxnStatusResponse: { ...keyAnswer, lockTtl: '3 uint', commitVersion: '4 ts', action: '5 Action', lockInfo: '6 LockInfo' },
  CheckSecondaryLocksRequest: { context, keys: '2 bytes[]', startVersion: '3 ts' },
  CheckSecondaryLocksResponse: { ...keyAnswer, locks: '3 LockInfo[]', commitTs: '4 ts' },
  CommitRequest: {
    context, startVersion: '2 ts', keys: '3 bytes[]', commitVersion: '4 ts', commitRole: '6 hint', primaryKey: '7 hint',
    useAsyncCommit: '8 hint', isTxnFile,
  },
  CommitResponse: { ...keyAnswer, commitVersion: '3 ts' },
  CleanupRequest: { context, key: '2 bytes', startVersion: '3 ts', currentTs: '4 ts' },
  CleanupResponse: { ...keyAnswer, commitVersion: '3 ts' },
  BatchRollbackRequest: { context, startVersion: '2 ts', keys: '3 bytes[]', isTxnFile },
  BatchRollbackResponse: keyAnswer,
  ScanLockRequest: { context, maxVersion: '2 ts', startKey: '3 bytes', limit: '4 uint', endKey: '5 bytes' },
  ScanLockResponse: { ...keyAnswer, locks: '3 LockInfo[]' },
  ResolveLockRequest: {
    context, startVersion: '2 ts', commitVersion: '3 ts', txnInfos: '4 TxnInfo[]', keys: '5 bytes[]', isAsync: '6 hint', isTxnFile,
  },
  ResolveLockResponse: keyAnswer,
  GCRequest: { context, safePoint: '2 ts' },
  GCResponse: keyAnswer,
  DeleteRangeRequest: { context, startKey: '2 bytes', endKey: '3 bytes', notifyOnly: '4 lacked' },
  DeleteRangeResponse: rawAnswer,
  UnsafeDestroyRangeRequest: { context, startKey: '2 bytes', endKey: '3 bytes' },
  // This has no Region error field. TiKV never sends one here, so client-go does not check it and would assume success.
  UnsafeDestroyRangeResponse: { error: '2 string' },
  MvccGetByKeyRequest: { context, key: '2 bytes' },
  MvccGetByKeyResponse: { ...rawAnswer, info: '3 MvccInfo' },
  MvccGetByStartTsRequest: { context, startTs: '2 ts' },
  MvccGetByStartTsResponse: { ...rawAnswer, key: '3 bytes', info: '4 MvccInfo' },
  MvccInfo: { lock: '1 MvccLock', writes: '2 MvccWrite[]', values: '3 MvccValue[]' },
  MvccLock: {
    type: '1 Op', startTs: '2 ts', primary: '3 bytes', shortValue: '4 bytes', ttl: '5 uint', forUpdateTs: '6 ts',
    txnSize: '7 uint', useAsyncCommit: '8 bool', secondaries: '9 bytes[]', rollbackTs: '10 ts[]',
  },
  MvccWrite: { type: '1 Op', startTs: '2 ts', commitTs: '3 ts', shortValue: '4 bytes', hasOverlappedRollback: '5 bool' },
  MvccValue: { startTs: '1 ts', value: '2 bytes' },

  // `forCas` is ignored in raw writes, because Loom always takes the key's latch.
  RawGetRequest: { context, key: '2 bytes', cf: '3 string' },
  RawGetResponse: { ...rawAnswer, value: '3 bytes', notFound: '4 bool' },
  RawBatchGetRequest: { context, keys: '2 bytes[]', cf: '3 string' },
  RawBatchGetResponse: { regionError, pairs: '2 KvPair[]' },
  RawPutRequest: { context, key: '2 bytes', value: '3 bytes', cf: '4 string', ttl: '5 lacked', forCas: '6 hint' },
  RawPutResponse: rawAnswer,
  RawBatchPutRequest: { context, pairs: '2 KvPair[]', cf: '3 string', ttl: '4 lacked', forCas: '5 hint', ttls: '6 uint[]' },
  RawBatchPutResponse: rawAnswer,
  RawDeleteRequest: { context, key: '2 bytes', cf: '3 string', forCas: '4 hint' },
  RawDeleteResponse: rawAnswer,
  RawBatchDeleteRequest: { context, keys: '2 bytes[]', cf: '3 string', forCas: '4 hint' },
  RawBatchDeleteResponse: rawAnswer,
  RawScanRequest: {
    context, startKey: '2 bytes', limit: '3 uint', keyOnly: '4 bool', cf: '5 string', reverse: '6 bool', endKey: '7 bytes',
  },
  RawScanResponse: { regionError, kvs: '2 KvPair[]' },
  RawBatchScanRequest: { context, ranges: '2 KeyRange[]', eachLimit: '3 uint', keyOnly: '4 bool', cf: '5 string', reverse: '6 bool' },
  RawBatchScanResponse: { regionError, kvs: '2 KvPair[]' },
  RawDeleteRangeRequest: { context, startKey: '2 bytes', endKey: '3 bytes', cf: '4 string' },
  RawDeleteRangeResponse: rawAnswer,
  RawChecksumRequest: { context, algorithm: '2 ChecksumAlgorithm', ranges: '3 KeyRange[]' },
  RawChecksumResponse: { ...rawAnswer, checksum: '3 id', totalKvs: '4 uint', totalBytes: '5 uint' },
  RawCASRequest: {
    context, key: '2 bytes', value: '3 bytes', previousNotExist: '4 bool', previousValue: '5 bytes', cf: '6 string',
    ttl: '7 lacked', delete: '8 lacked',
  },
  RawCASResponse: { ...rawAnswer, succeed: '3 bool', previousNotExist: '4 bool', previousValue: '5 bytes' },

  SplitRegionRequest: { context, splitKey: '2 bytes', splitKeys: '3 bytes[]', isRawKv: '4 bool' },
  SplitRegionResponse: { regionError, left: '2 metapb.Region', right: '3 metapb.Region', regions: '4 metapb.Region[]' },
  StoreSafeTSRequest: { keyRange: '1 KeyRange' },
  StoreSafeTSResponse: { safeTs: '1 ts' },
  GetHealthFeedbackRequest: { context },
  GetHealthFeedbackResponse: { regionError, healthFeedback: '2 HealthFeedback' },
  HealthFeedback: { storeId: '1 uint', feedbackSeqNo: '2 uint', slowScore: '3 int' },

  // Each batched command is a message with one field. It is decoded separately, so that a bad one does not fail the rest.
  'tikvpb.BatchCommandsRequest': { requests: '1 encoded[]', requestIds: '2 id[]', clientSendTimeNs: '3 hint' },
  'tikvpb.BatchCommandsResponse': { responses: '1 encoded[]', requestIds: '2 id[]', healthFeedback: '4 HealthFeedback' },
  'tikvpb.BatchCommandsEmptyRequest': { testId: '1 id', delayTime: '2 lacked' },
  'tikvpb.BatchCommandsEmptyResponse': { testId: '1 id' },

  // Responses to unsupported calls, which only ever carry an error.
  'coprocessor.Response': { otherError: '4 string' },
  ImportResponse: rawAnswer,
  BroadcastTxnStatusResponse: {},
  RawCoprocessorResponse: rawAnswer,
  FlashbackToVersionResponse: rawAnswer,
  PrepareFlashbackToVersionResponse: rawAnswer,
  FlushResponse: { regionError, errors: '2 KeyError[]' },
  BufferBatchGetResponse: { error: '2 KeyError' },
  RawGetKeyTTLResponse: rawAnswer,

  KeyError: {
    locked: '1 LockInfo', retryable: '2 string', abort: '3 string', conflict: '4 WriteConflict', alreadyExist: '5 AlreadyExist',
    deadlock: '6 Deadlock', commitTsExpired: '7 CommitTsExpired', txnNotFound: '8 TxnNotFound',
    commitTsTooLarge: '9 CommitTsTooLarge', assertionFailed: '10 AssertionFailed', primaryMismatch: '11 PrimaryMismatch',
    txnLockNotFound: '12 TxnLockNotFound',
  },
  WriteConflict: {
    startTs: '1 ts', conflictTs: '2 ts', key: '3 bytes', primary: '4 bytes', conflictCommitTs: '5 ts', reason: '6 Reason',
  },
  AlreadyExist: { key: '1 bytes' },
  Deadlock: { lockTs: '1 ts', lockKey: '2 bytes', deadlockKeyHash: '3 uint', waitChain: '4 deadlock.WaitForEntry[]' },
  'deadlock.WaitForEntry': { txn: '1 ts', waitForTxn: '2 ts', keyHash: '3 uint', key: '4 bytes', resourceGroupTag: '5 bytes' },
  CommitTsExpired: { startTs: '1 ts', attemptedCommitTs: '2 ts', key: '3 bytes', minCommitTs: '4 ts' },
  TxnNotFound: { startTs: '1 ts', primaryKey: '2 bytes' },
  CommitTsTooLarge: { commitTs: '1 ts' },
  AssertionFailed: { startTs: '1 ts', key: '2 bytes', assertion: '3 Assertion', existingStartTs: '4 ts', existingCommitTs: '5 ts' },
  PrimaryMismatch: { lockInfo: '1 LockInfo' },
  TxnLockNotFound: { key: '1 bytes' },

  'errorpb.Error': {
    message: '1 string', notLeader: '2 NotLeader', regionNotFound: '3 RegionNotFound', keyNotInRegion: '4 KeyNotInRegion',
    epochNotMatch: '5 EpochNotMatch', serverIsBusy: '6 ServerIsBusy', staleCommand: '7 StaleCommand',
    storeNotMatch: '8 StoreNotMatch', raftEntryTooLarge: '9 RaftEntryTooLarge', maxTimestampNotSynced: '10 MaxTimestampNotSynced',
    readIndexNotReady: '11 ReadIndexNotReady', proposalInMergingMode: '12 ProposalInMergingMode',
    dataIsNotReady: '13 DataIsNotReady', regionNotInitialized: '14 RegionNotInitialized', diskFull: '15 DiskFull',
    recoveryInProgress: '16 RecoveryInProgress', mismatchPeerId: '20 MismatchPeerId',
  },
  NotLeader: { regionId: '1 uint', leader: '2 Peer' },
  RegionNotFound: { regionId: '1 uint' },
  KeyNotInRegion: { key: '1 bytes', regionId: '2 uint', startKey: '3 bytes', endKey: '4 bytes' },
  EpochNotMatch: { currentRegions: '1 metapb.Region[]' },
  ServerIsBusy: { reason: '1 string', backoffMs: '2 uint' },
  StaleCommand: {},
  StoreNotMatch: { requestStoreId: '1 uint', actualStoreId: '2 uint' },
  RaftEntryTooLarge: { regionId: '1 uint', entrySize: '2 uint' },
  MaxTimestampNotSynced: {},
  ReadIndexNotReady: { reason: '1 string', regionId: '2 uint' },
  ProposalInMergingMode: { regionId: '1 uint' },
  DataIsNotReady: { regionId: '1 uint', peerId: '2 uint', safeTs: '3 ts' },
  RegionNotInitialized: { regionId: '1 uint' },
  DiskFull: { storeId: '1 uint[]', reason: '2 string' },
  RecoveryInProgress: { regionId: '1 uint' },
  MismatchPeerId: { requestPeerId: '1 uint', storePeerId: '2 uint' },
} as const;

/** The protobuf enums. Each value's number is its index in the list. */
// oxfmt-ignore
export const KV_ENUMS = {
  IsolationLevel: ['SI', 'RC', 'RCCheckTS'],
  APIVersion: ['V1', 'V1TTL', 'V2', 'V3'],
  ChecksumAlgorithm: ['Crc64Xor'],
  Op: ['Put', 'Del', 'Lock', 'Rollback', 'Insert', 'PessimisticLock', 'CheckNotExists', 'SharedLock', 'SharedPessimisticLock'],
  Assertion: ['None', 'Exist', 'NotExist'],
  AssertionLevel: ['Off', 'Fast', 'Strict'],
  PessimisticAction: ['SkipPessimisticCheck', 'DoPessimisticCheck', 'DoConstraintCheck'],
  PessimisticLockWakeUpMode: ['WakeUpModeNormal', 'WakeUpModeForceLock'],
  PessimisticLockKeyResultType: ['LockResultNormal', 'LockResultLockedWithConflict', 'LockResultFailed'],
  Action: ['NoAction', 'TTLExpireRollback', 'LockNotExistRollback', 'MinCommitTSPushed', 'TTLExpirePessimisticRollback', 'LockNotExistDoNothing'],
  Reason: ['Unknown', 'Optimistic', 'PessimisticRetry', 'SelfRolledBack', 'RcCheckTs', 'LazyUniquenessCheck'],
} as const;
