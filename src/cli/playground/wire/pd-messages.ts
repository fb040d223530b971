// Declares the Protocol Buffers messages on PD's port, limited to what Loom reads or writes: kvproto's pdpb, metapb and
// meta_storagepb, two etcd calls, and gRPC's health check. codec.ts explains the notation.

const request = { header: '1 RequestHeader' } as const;
const response = { header: '1 pdpb.ResponseHeader' } as const;
const keyspaceScope = '2 KeyspaceScope';

// A Region here has no buckets, as in a TiKV that has them turned off, so `needBuckets` changes nothing.
// oxfmt-ignore
export const PD_MESSAGES = {
  RegionEpoch: { confVer: '1 uint', version: '2 uint' },
  Peer: { id: '1 uint', storeId: '2 uint', role: '3 PeerRole', isWitness: '4 lacked' },
  'metapb.Region': { id: '1 uint', startKey: '2 bytes', endKey: '3 bytes', regionEpoch: '4 RegionEpoch', peers: '5 Peer[]' },
  StoreLabel: { key: '1 string', value: '2 string' },
  Store: { id: '1 uint', address: '2 string', state: '3 StoreState', labels: '4 StoreLabel[]', version: '5 string', statusAddress: '7 string', nodeState: '13 NodeState' },

  RequestHeader: { clusterId: '1 uint' },
  'pdpb.ResponseHeader': { clusterId: '1 uint', error: '2 pdpb.Error' },
  'pdpb.Error': { type: '1 ErrorType', message: '2 string' },
  GetMembersRequest: request,
  GetMembersResponse: { ...response, members: '2 pdpb.Member[]', leader: '3 pdpb.Member', etcdLeader: '4 pdpb.Member' },
  'pdpb.Member': { name: '1 string', memberId: '2 uint', peerUrls: '3 string[]', clientUrls: '4 string[]' },
  GetClusterInfoRequest: { header: '1 hint' },
  GetClusterInfoResponse: { ...response, serviceModes: '2 ServiceMode[]' },
  IsBootstrappedRequest: request,
  IsBootstrappedResponse: { ...response, bootstrapped: '2 bool' },
  TsoRequest: { ...request, count: '2 uint', dcLocation: '3 string' },
  TsoResponse: { ...response, count: '2 uint', timestamp: '3 Timestamp' },
  Timestamp: { physical: '1 int', logical: '2 int' },
  GetStoreRequest: { ...request, storeId: '2 uint' },
  GetStoreResponse: { ...response, store: '2 Store' },
  GetAllStoresRequest: { ...request, excludeTombstoneStores: '2 bool' },
  GetAllStoresResponse: { ...response, stores: '2 Store[]' },
  GetRegionRequest: { ...request, regionKey: '2 bytes', needBuckets: '3 hint' },
  GetRegionByIDRequest: { ...request, regionId: '2 uint', needBuckets: '3 hint' },
  GetRegionResponse: { ...response, region: '2 metapb.Region', leader: '3 Peer' },
  QueryRegionRequest: { ...request, needBuckets: '2 hint', ids: '3 uint[]', keys: '4 bytes[]', prevKeys: '5 bytes[]' },
  QueryRegionResponse: { ...response, keyIdMap: '2 uint[]', prevKeyIdMap: '3 uint[]', regionsById: '4 RegionsByIdEntry[]' },
  // Protobuf encodes a map as a list of key-value entries like this one.
  RegionsByIdEntry: { key: '1 uint', value: '2 RegionResponse' },
  RegionResponse: { region: '1 metapb.Region', leader: '2 Peer' },
  'pdpb.Region': { region: '1 metapb.Region', leader: '2 Peer' },
  ScanRegionsRequest: { ...request, startKey: '2 bytes', limit: '3 int', endKey: '4 bytes' },
  ScanRegionsResponse: { ...response, regionMetas: '2 metapb.Region[]', leaders: '3 Peer[]', regions: '4 pdpb.Region[]' },
  BatchScanRegionsRequest: { ...request, needBuckets: '2 hint', ranges: '3 KeyRange[]', limit: '4 int', containAllKeyRange: '5 bool' },
  BatchScanRegionsResponse: { ...response, regions: '2 pdpb.Region[]' },
  // The hints are ignored: Loom's PD learns of a new Region from its leader, tries once, and uses a single group.
  ScatterRegionRequest: {
    ...request, regionId: '2 uint', region: '3 hint', leader: '4 hint', group: '5 hint', regionsId: '6 uint[]',
    retryLimit: '7 hint', skipStoreLimit: '8 hint',
  },
  ScatterRegionResponse: { ...response, finishedPercentage: '2 uint', failedRegionsId: '3 uint[]' },
  SplitRegionsRequest: { ...request, splitKeys: '2 bytes[]', retryLimit: '3 hint' },
  SplitRegionsResponse: { ...response, finishedPercentage: '2 uint', regionsId: '3 uint[]' },
  GetOperatorRequest: { ...request, regionId: '2 uint' },
  GetOperatorResponse: { ...response, regionId: '2 uint', desc: '3 bytes', status: '4 OperatorStatus', kind: '5 bytes' },
  // Safe points use `id`, which keeps the exact value. `ts` would clamp values from before the playground started.
  GetGCSafePointRequest: request,
  GetGCSafePointResponse: { ...response, safePoint: '2 id' },
  UpdateGCSafePointRequest: { ...request, safePoint: '2 id' },
  UpdateGCSafePointResponse: { ...response, newSafePoint: '2 id' },
  UpdateServiceGCSafePointRequest: { ...request, serviceId: '2 bytes', ttl: '3 int', safePoint: '4 id' },
  UpdateServiceGCSafePointResponse: { ...response, serviceId: '2 bytes', ttl: '3 int', minSafePoint: '4 id' },
  KeyspaceScope: { keyspaceId: '1 uint', keyspaceIdentity: '2 lacked' },
  // `excludeGcBarriers` is ignored, because Loom has no GC barriers.
  GetGCStateRequest: { ...request, keyspaceScope, excludeGcBarriers: '3 hint' },
  GetGCStateResponse: { ...response, gcState: '2 GCState' },
  GCState: { keyspaceScope: '1 KeyspaceScope', txnSafePoint: '3 id', gcSafePoint: '4 id' },
  AdvanceTxnSafePointRequest: { ...request, keyspaceScope, target: '3 id' },
  AdvanceTxnSafePointResponse: { ...response, oldTxnSafePoint: '2 id', newTxnSafePoint: '3 id' },
  AdvanceGCSafePointRequest: { ...request, keyspaceScope, target: '3 id' },
  AdvanceGCSafePointResponse: { ...response, oldGcSafePoint: '2 id', newGcSafePoint: '3 id' },

  'etcdserverpb.ResponseHeader': { clusterId: '1 uint', memberId: '2 uint', revision: '3 int' },
  // The limit and sort order are ignored, because the response has at most one key.
  RangeRequest: {
    key: '1 bytes', rangeEnd: '2 bytes', limit: '3 hint', revision: '4 lacked', sortOrder: '5 hint', sortTarget: '6 hint', serializable: '7 hint',
  },
  RangeResponse: { header: '1 etcdserverpb.ResponseHeader', kvs: '2 mvccpb.KeyValue[]', count: '4 int' },
  'mvccpb.KeyValue': { key: '1 bytes', value: '5 bytes' },
  'meta_storagepb.GetRequest': { ...request, key: '2 bytes', rangeEnd: '3 bytes', limit: '4 hint', revision: '5 lacked' },
  'meta_storagepb.GetResponse': { header: '1 meta_storagepb.ResponseHeader', kvs: '2 mvccpb.KeyValue[]', count: '4 int' },
  'meta_storagepb.ResponseHeader': { clusterId: '1 uint', revision: '3 int' },
  MemberListRequest: { linearizable: '1 hint' },
  MemberListResponse: { header: '1 etcdserverpb.ResponseHeader', members: '2 etcdserverpb.Member[]' },
  'etcdserverpb.Member': { id: '1 uint', name: '2 string', peerUrls: '3 string[]', clientUrls: '4 string[]' },

  HealthCheckRequest: { service: '1 string' },
  HealthCheckResponse: { status: '1 ServingStatus' },
} as const;

/** The protobuf enums. Each value's number is its index in the list. */
export const PD_ENUMS = {
  PeerRole: ['Voter', 'Learner', 'IncomingVoter', 'DemotingVoter'],
  StoreState: ['Up', 'Offline', 'Tombstone'],
  NodeState: ['Preparing', 'Serving', 'Removing', 'Removed'],
  ServiceMode: ['UnknownSvcMode', 'PdSvcMode'],
  ErrorType: [
    'Ok',
    'Unknown',
    'NotBootstrapped',
    'StoreTombstone',
    'AlreadyBootstrapped',
    'IncompatibleVersion',
    'RegionNotFound',
  ],
  OperatorStatus: ['Success', 'Timeout', 'Cancel', 'Replace', 'Running'],
  ServingStatus: ['Unknown', 'Serving'],
} as const;
