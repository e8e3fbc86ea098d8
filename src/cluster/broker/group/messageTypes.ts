/**
 * Type aliases for the group coordinator's requests and responses. The wire formats are declared in
 * `protocol/messages/`.
 */
import type { consumerGroupDescribeApi } from '../../../formats/protocol/messages/consumerGroupDescribe.ts';
import type { deleteGroupsApi } from '../../../formats/protocol/messages/deleteGroups.ts';
import type { describeGroupsApi } from '../../../formats/protocol/messages/describeGroups.ts';
import type { heartbeatApi } from '../../../formats/protocol/messages/heartbeat.ts';
import type { joinGroupApi } from '../../../formats/protocol/messages/joinGroup.ts';
import type { leaveGroupApi } from '../../../formats/protocol/messages/leaveGroup.ts';
import type { listGroupsApi } from '../../../formats/protocol/messages/listGroups.ts';
import type { offsetCommitApi } from '../../../formats/protocol/messages/offsetCommit.ts';
import type { offsetDeleteApi } from '../../../formats/protocol/messages/offsetDelete.ts';
import type { offsetFetchApi } from '../../../formats/protocol/messages/offsetFetch.ts';
import type { shareGroupDescribeApi } from '../../../formats/protocol/messages/shareGroupDescribe.ts';
import type { syncGroupApi } from '../../../formats/protocol/messages/syncGroup.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';

export type JoinGroupRequest = Decoded<typeof joinGroupApi.request>;
export type JoinGroupResponse = Decoded<typeof joinGroupApi.response>;
export type SyncGroupRequest = Decoded<typeof syncGroupApi.request>;
export type SyncGroupResponse = Decoded<typeof syncGroupApi.response>;
export type HeartbeatRequest = Decoded<typeof heartbeatApi.request>;
export type HeartbeatResponse = Decoded<typeof heartbeatApi.response>;
export type LeaveGroupRequest = Decoded<typeof leaveGroupApi.request>;
export type LeaveGroupResponse = Decoded<typeof leaveGroupApi.response>;
export type OffsetCommitRequest = Decoded<typeof offsetCommitApi.request>;
export type OffsetCommitResponse = Decoded<typeof offsetCommitApi.response>;
export type OffsetFetchRequest = Decoded<typeof offsetFetchApi.request>;
export type OffsetFetchResponse = Decoded<typeof offsetFetchApi.response>;
export type OffsetFetchGroup = OffsetFetchRequest['groups'][number];
export type OffsetFetchedGroup = OffsetFetchResponse['groups'][number];
export type OffsetFetchedTopic = OffsetFetchedGroup['topics'][number];
export type OffsetDeleteRequest = Decoded<typeof offsetDeleteApi.request>;
export type OffsetDeleteResponse = Decoded<typeof offsetDeleteApi.response>;
export type DescribedGroup = Decoded<typeof describeGroupsApi.response>['groups'][number];
export type DescribedConsumerGroup = Encodable<typeof consumerGroupDescribeApi.response>['groups'][number];
export type DescribedShareGroup = Encodable<typeof shareGroupDescribeApi.response>['groups'][number];
export type ListedGroup = Decoded<typeof listGroupsApi.response>['groups'][number];
export type DeletedGroup = Decoded<typeof deleteGroupsApi.response>['results'][number];

/** A response callback. It is called exactly once: immediately, after a commit, or when a rebalance ends. */
export type Respond<Response> = (response: Response) => void;
