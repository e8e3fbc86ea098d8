/** The requests that the Groups view sends to the host. */
import * as z from 'zod/mini';
import { maxHoldCandidates } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { type Infer, integer, request, requestUnion, resourceName, text } from '../requestSchema.ts';

export const maxPracticeConsumers = 5;

/** The group and topic to sample. An empty topic selects all topics that the group reads. */
export type WatchTarget = Infer<typeof watch>;
const watch = z.object({ group: resourceName, topic: resourceName });

/** Kafka's `group.protocol`. */
export type PracticeProtocol = Infer<typeof protocol>;
const protocol = z.enum(['classic', 'consumer']);

export type GroupAction = Infer<typeof groupAction>;
const groupAction = z.enum(['skipMessage', 'resetOffsets', 'removeMember', 'delete', 'goToCode']);

const findingAction = z.enum([
  'openMessage',
  'skipMessage',
  'resetOffsets',
  'createTopics',
  'goToCode',
  'disableRule',
]);

export type GroupsRequest = Infer<typeof groupsRequest>;
export const groupsRequest = requestUnion(() => [
  request('watch', { watch }),
  request('practice', { watch, count: integer(0, maxPracticeConsumers), protocol }),
  // Sets the speed of one practice consumer, or of all of them if `name` is null.
  request('practiceRate', { name: z.nullable(resourceName), messagesPerSecond: integer(1, 10_000) }),
  request('killPractice', { name: resourceName }),
  // Starts a command on the watched group. `topic` is absent while the view shows all its topics.
  request('groupAction', { action: groupAction, group: resourceName, topic: z.optional(resourceName) }),
  request('deleteTemporaryGroups', { groupIds: z.array(resourceName).check(z.maxLength(100_000)) }),
  request('holdConsumers', {
    groupId: resourceName,
    clientIds: z.array(resourceName).check(z.maxLength(maxHoldCandidates)),
    isHeld: z.boolean(),
  }),
  request('findingAction', { action: findingAction, finding: text(10_000) }),
]);
