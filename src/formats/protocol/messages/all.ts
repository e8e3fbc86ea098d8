/**
 * Lists all declared messages, for the tests and for the comparison with Kafka's definitions. The broker's
 * handler table determines which APIs it serves.
 */
import type { AnyStruct, Api, Message } from '../schema.ts';
import { accessControlEntryRecord } from './accessControlEntryRecord.ts';
import { addOffsetsToTxnApi } from './addOffsetsToTxn.ts';
import { addPartitionsToTxnApi } from './addPartitionsToTxn.ts';
import { addRaftVoterApi } from './addRaftVoter.ts';
import { allocateProducerIdsApi } from './allocateProducerIds.ts';
import { alterClientQuotasApi } from './alterClientQuotas.ts';
import { alterConfigsApi } from './alterConfigs.ts';
import { alterPartitionApi } from './alterPartition.ts';
import { alterPartitionReassignmentsApi } from './alterPartitionReassignments.ts';
import { alterReplicaLogDirsApi } from './alterReplicaLogDirs.ts';
import { alterShareGroupOffsetsApi } from './alterShareGroupOffsets.ts';
import { alterUserScramCredentialsApi } from './alterUserScramCredentials.ts';
import { apiVersionsApi } from './apiVersions.ts';
import { beginQuorumEpochApi } from './beginQuorumEpoch.ts';
import { brokerHeartbeatApi } from './brokerHeartbeat.ts';
import { brokerRegistrationApi } from './brokerRegistration.ts';
import { brokerRegistrationChangeRecord } from './brokerRegistrationChangeRecord.ts';
import { clearElrRecord } from './clearElrRecord.ts';
import { clientQuotaRecord } from './clientQuotaRecord.ts';
import { configRecord } from './configRecord.ts';
import { consumerGroupDescribeApi } from './consumerGroupDescribe.ts';
import { consumerGroupHeartbeatApi } from './consumerGroupHeartbeat.ts';
import {
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupCurrentMemberAssignmentValue,
  consumerGroupMemberMetadataKey,
  consumerGroupMemberMetadataValue,
  consumerGroupMetadataKey,
  consumerGroupMetadataValue,
  consumerGroupPartitionMetadataKey,
  consumerGroupPartitionMetadataValue,
  consumerGroupRegularExpressionKey,
  consumerGroupRegularExpressionValue,
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMemberValue,
  consumerGroupTargetAssignmentMetadataKey,
  consumerGroupTargetAssignmentMetadataValue,
} from './consumerGroupRecords.ts';
import { consumerProtocolAssignment, consumerProtocolSubscription } from './consumerProtocol.ts';
import { createAclsApi } from './createAcls.ts';
import { createDelegationTokenApi } from './createDelegationToken.ts';
import { createPartitionsApi } from './createPartitions.ts';
import { createTopicsApi } from './createTopics.ts';
import { deleteAclsApi } from './deleteAcls.ts';
import { deleteGroupsApi } from './deleteGroups.ts';
import { deleteRecordsApi } from './deleteRecords.ts';
import { deleteShareGroupOffsetsApi } from './deleteShareGroupOffsets.ts';
import { deleteShareGroupStateApi } from './deleteShareGroupState.ts';
import { deleteTopicsApi } from './deleteTopics.ts';
import { describeAclsApi } from './describeAcls.ts';
import { describeClientQuotasApi } from './describeClientQuotas.ts';
import { describeClusterApi } from './describeCluster.ts';
import { describeConfigsApi } from './describeConfigs.ts';
import { describeDelegationTokenApi } from './describeDelegationToken.ts';
import { describeGroupsApi } from './describeGroups.ts';
import { describeLogDirsApi } from './describeLogDirs.ts';
import { describeProducersApi } from './describeProducers.ts';
import { describeQuorumApi } from './describeQuorum.ts';
import { describeShareGroupOffsetsApi } from './describeShareGroupOffsets.ts';
import { describeTopicPartitionsApi } from './describeTopicPartitions.ts';
import { describeTransactionsApi } from './describeTransactions.ts';
import { describeUserScramCredentialsApi } from './describeUserScramCredentials.ts';
import { electLeadersApi } from './electLeaders.ts';
import { endQuorumEpochApi } from './endQuorumEpoch.ts';
import { endTxnApi } from './endTxn.ts';
import { expireDelegationTokenApi } from './expireDelegationToken.ts';
import { featureLevelRecord } from './featureLevelRecord.ts';
import { fenceBrokerRecord } from './fenceBrokerRecord.ts';
import { fetchApi } from './fetch.ts';
import { fetchSnapshotApi } from './fetchSnapshot.ts';
import { findCoordinatorApi } from './findCoordinator.ts';
import { getTelemetrySubscriptionsApi } from './getTelemetrySubscriptions.ts';
import { groupMetadataKey, groupMetadataValue } from './groupMetadataRecord.ts';
import { requestHeader, responseHeader } from './headers.ts';
import { heartbeatApi } from './heartbeat.ts';
import { incrementalAlterConfigsApi } from './incrementalAlterConfigs.ts';
import { initializeShareGroupStateApi } from './initializeShareGroupState.ts';
import { initProducerIdApi } from './initProducerId.ts';
import { joinGroupApi } from './joinGroup.ts';
import { leaderChangeMessage } from './leaderChangeMessage.ts';
import { leaveGroupApi } from './leaveGroup.ts';
import { listConfigResourcesApi } from './listConfigResources.ts';
import { listGroupsApi } from './listGroups.ts';
import { listOffsetsApi } from './listOffsets.ts';
import { listPartitionReassignmentsApi } from './listPartitionReassignments.ts';
import { listTransactionsApi } from './listTransactions.ts';
import { metadataApi } from './metadata.ts';
import { noOpRecord } from './noOpRecord.ts';
import { offsetCommitApi } from './offsetCommit.ts';
import { offsetCommitKey, offsetCommitValue } from './offsetCommitRecord.ts';
import { offsetDeleteApi } from './offsetDelete.ts';
import { offsetFetchApi } from './offsetFetch.ts';
import { offsetForLeaderEpochApi } from './offsetForLeaderEpoch.ts';
import { partitionChangeRecord } from './partitionChangeRecord.ts';
import { partitionRecord } from './partitionRecord.ts';
import { produceApi } from './produce.ts';
import { producerIdsRecord } from './producerIdsRecord.ts';
import { pushTelemetryApi } from './pushTelemetry.ts';
import { readShareGroupStateApi } from './readShareGroupState.ts';
import { readShareGroupStateSummaryApi } from './readShareGroupStateSummary.ts';
import { registerBrokerRecord } from './registerBrokerRecord.ts';
import { removeAccessControlEntryRecord } from './removeAccessControlEntryRecord.ts';
import { removeRaftVoterApi } from './removeRaftVoter.ts';
import { removeTopicRecord } from './removeTopicRecord.ts';
import { removeUserScramCredentialRecord } from './removeUserScramCredentialRecord.ts';
import { renewDelegationTokenApi } from './renewDelegationToken.ts';
import { saslAuthenticateApi } from './saslAuthenticate.ts';
import { saslHandshakeApi } from './saslHandshake.ts';
import { shareAcknowledgeApi } from './shareAcknowledge.ts';
import { shareFetchApi } from './shareFetch.ts';
import { shareGroupDescribeApi } from './shareGroupDescribe.ts';
import { shareGroupHeartbeatApi } from './shareGroupHeartbeat.ts';
import {
  shareGroupCurrentMemberAssignmentKey,
  shareGroupCurrentMemberAssignmentValue,
  shareGroupMemberMetadataKey,
  shareGroupMemberMetadataValue,
  shareGroupMetadataKey,
  shareGroupMetadataValue,
  shareGroupStatePartitionMetadataKey,
  shareGroupStatePartitionMetadataValue,
  shareGroupTargetAssignmentMemberKey,
  shareGroupTargetAssignmentMemberValue,
  shareGroupTargetAssignmentMetadataKey,
  shareGroupTargetAssignmentMetadataValue,
} from './shareGroupRecords.ts';
import {
  shareSnapshotKey,
  shareSnapshotValue,
  shareUpdateKey,
  shareUpdateValue,
} from './shareStateRecords.ts';
import { snapshotFooterRecord } from './snapshotFooterRecord.ts';
import { snapshotHeaderRecord } from './snapshotHeaderRecord.ts';
import { streamsGroupDescribeApi } from './streamsGroupDescribe.ts';
import { streamsGroupHeartbeatApi } from './streamsGroupHeartbeat.ts';
import * as streamsGroupRecords from './streamsGroupRecords.ts';
import { streamsGroupTopologyDescriptionUpdateApi } from './streamsGroupTopologyDescriptionUpdate.ts';
import { syncGroupApi } from './syncGroup.ts';
import { topicRecord } from './topicRecord.ts';
import { transactionLogKey, transactionLogValue } from './transactionLogRecord.ts';
import { txnOffsetCommitApi } from './txnOffsetCommit.ts';
import { unfenceBrokerRecord } from './unfenceBrokerRecord.ts';
import { unregisterBrokerApi } from './unregisterBroker.ts';
import { unregisterBrokerRecord } from './unregisterBrokerRecord.ts';
import { unregisterControllerApi } from './unregisterController.ts';
import { updateFeaturesApi } from './updateFeatures.ts';
import { userScramCredentialRecord } from './userScramCredentialRecord.ts';
import { voteApi } from './vote.ts';
import { writeShareGroupStateApi } from './writeShareGroupState.ts';
import { writeTxnMarkersApi } from './writeTxnMarkers.ts';

/** All APIs. */
export const allApis: readonly Api[] = [
  produceApi,
  pushTelemetryApi,
  fetchApi,
  listOffsetsApi,
  metadataApi,
  offsetCommitApi,
  offsetFetchApi,
  findCoordinatorApi,
  joinGroupApi,
  getTelemetrySubscriptionsApi,
  heartbeatApi,
  leaveGroupApi,
  syncGroupApi,
  describeGroupsApi,
  listGroupsApi,
  saslHandshakeApi,
  apiVersionsApi,
  createTopicsApi,
  deleteTopicsApi,
  deleteRecordsApi,
  initProducerIdApi,
  offsetForLeaderEpochApi,
  addPartitionsToTxnApi,
  addOffsetsToTxnApi,
  endTxnApi,
  writeTxnMarkersApi,
  txnOffsetCommitApi,
  describeAclsApi,
  createAclsApi,
  deleteAclsApi,
  describeConfigsApi,
  alterConfigsApi,
  alterReplicaLogDirsApi,
  describeLogDirsApi,
  saslAuthenticateApi,
  createPartitionsApi,
  createDelegationTokenApi,
  renewDelegationTokenApi,
  expireDelegationTokenApi,
  describeDelegationTokenApi,
  deleteGroupsApi,
  electLeadersApi,
  incrementalAlterConfigsApi,
  alterPartitionReassignmentsApi,
  listPartitionReassignmentsApi,
  offsetDeleteApi,
  describeClientQuotasApi,
  alterClientQuotasApi,
  describeUserScramCredentialsApi,
  alterUserScramCredentialsApi,
  voteApi,
  beginQuorumEpochApi,
  endQuorumEpochApi,
  describeQuorumApi,
  alterPartitionApi,
  updateFeaturesApi,
  fetchSnapshotApi,
  describeClusterApi,
  describeProducersApi,
  brokerRegistrationApi,
  brokerHeartbeatApi,
  unregisterBrokerApi,
  describeTransactionsApi,
  listTransactionsApi,
  allocateProducerIdsApi,
  consumerGroupHeartbeatApi,
  consumerGroupDescribeApi,
  listConfigResourcesApi,
  describeTopicPartitionsApi,
  shareGroupHeartbeatApi,
  shareGroupDescribeApi,
  shareFetchApi,
  shareAcknowledgeApi,
  addRaftVoterApi,
  removeRaftVoterApi,
  initializeShareGroupStateApi,
  readShareGroupStateApi,
  writeShareGroupStateApi,
  deleteShareGroupStateApi,
  readShareGroupStateSummaryApi,
  streamsGroupHeartbeatApi,
  streamsGroupDescribeApi,
  describeShareGroupOffsetsApi,
  alterShareGroupOffsetsApi,
  deleteShareGroupOffsetsApi,
  streamsGroupTopologyDescriptionUpdateApi,
  unregisterControllerApi,
];

/** All log records, headers and embedded messages. */
export const allRecords: readonly Message<AnyStruct>[] = [
  requestHeader,
  responseHeader,
  accessControlEntryRecord,
  brokerRegistrationChangeRecord,
  clearElrRecord,
  clientQuotaRecord,
  configRecord,
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupCurrentMemberAssignmentValue,
  consumerGroupMemberMetadataKey,
  consumerGroupMemberMetadataValue,
  consumerGroupMetadataKey,
  consumerGroupMetadataValue,
  consumerGroupPartitionMetadataKey,
  consumerGroupPartitionMetadataValue,
  consumerGroupRegularExpressionKey,
  consumerGroupRegularExpressionValue,
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMemberValue,
  consumerGroupTargetAssignmentMetadataKey,
  consumerGroupTargetAssignmentMetadataValue,
  consumerProtocolSubscription,
  consumerProtocolAssignment,
  featureLevelRecord,
  fenceBrokerRecord,
  groupMetadataKey,
  groupMetadataValue,
  leaderChangeMessage,
  noOpRecord,
  offsetCommitKey,
  transactionLogKey,
  transactionLogValue,
  offsetCommitValue,
  partitionChangeRecord,
  partitionRecord,
  producerIdsRecord,
  registerBrokerRecord,
  removeAccessControlEntryRecord,
  removeTopicRecord,
  removeUserScramCredentialRecord,
  shareGroupCurrentMemberAssignmentKey,
  shareGroupCurrentMemberAssignmentValue,
  shareGroupMemberMetadataKey,
  shareGroupMemberMetadataValue,
  shareGroupMetadataKey,
  shareGroupMetadataValue,
  shareGroupStatePartitionMetadataKey,
  shareGroupStatePartitionMetadataValue,
  shareGroupTargetAssignmentMemberKey,
  shareGroupTargetAssignmentMemberValue,
  shareGroupTargetAssignmentMetadataKey,
  shareGroupTargetAssignmentMetadataValue,
  shareSnapshotKey,
  shareSnapshotValue,
  shareUpdateKey,
  shareUpdateValue,
  snapshotFooterRecord,
  snapshotHeaderRecord,
  ...Object.values(streamsGroupRecords),
  topicRecord,
  unfenceBrokerRecord,
  unregisterBrokerRecord,
  userScramCredentialRecord,
];
