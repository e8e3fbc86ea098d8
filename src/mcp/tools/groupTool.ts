/** The `group` tool: resets or deletes a group's offsets in one topic of the embedded cluster. */

import { englishLocalizer } from '../../base/localizer.ts';
import { requireDone } from '../../client/actionResult.ts';
import { parseResetTarget, planGroupReset } from '../../client/admin/groupOffsets.ts';
import { findTopicInfo } from '../../client/connection/metadata.ts';
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import { executeOffsetDeletion, planOffsetDeletion } from '../../client/groups/deleteOffsets.ts';
import type { ResetTarget } from '../../client/groups/offsetReset.ts';
import { removeStoppedMembers } from '../../client/groups/requireStopped.ts';
import { executeOffsetReset } from '../../client/groups/resetOffsets.ts';
import { z } from '../mcpLibraries.ts';
import { defineTool } from '../tool.ts';
import { nameArgument } from './messageSupport.ts';

export const groupTool = defineTool({
  name: 'group',
  description:
    "Resets or deletes a group's offsets in one topic of the embedded cluster. Stop its consumers first. Shift 1 drops a partition's first uncommitted message, so first confirm in the application's log that this one has failed.",
  input: z.strictObject({
    action: z.enum(['reset', 'delete']),
    group: nameArgument,
    topic: nameArgument,
    partition: z.int().min(0).max(1e6).optional(),
    to: z.string().max(100).optional().describe('"earliest", "latest", an offset or a time'),
    shift: z.int().min(-1e9).max(1e9).optional(),
    assumeStopped: z
      .boolean()
      .optional()
      .describe('Only if the user confirms that a silent consumer has stopped'),
  }),
  annotations: { readOnlyHint: false, destructiveHint: true, openWorldHint: false },
  async run({ action, group, topic, partition, to, shift, assumeStopped }, { clusters }) {
    if (action === 'delete' && (partition ?? to ?? shift) !== undefined)
      throw new Error('delete applies to the whole topic. Remove partition, to and shift.');
    const { service } = await clusters.get();
    const { bootstrapServers } = service.profile;
    const detail = await service.describeGroup(group);
    const requirement = {
      groupId: group,
      action: `${action} offsets`,
      assumesStopped: assumeStopped,
      option: 'assumeStopped',
    };
    if (action === 'delete') {
      const deletion = planOffsetDeletion(service, detail, topic);
      if (deletion.partitions.length === 0)
        throw new Error(`${group} has no offsets for the topic ${topic}.`);
      await removeStoppedMembers(service, { ...requirement, topic });
      requireDone(await executeOffsetDeletion(service, deletion));
      const deletedPartitions = deletion.partitions.map((item) => item.partition);
      return { bootstrapServers, group, topic, deletedPartitions };
    }
    const info = findTopicInfo(await service.metadata(), topic);
    if (info === undefined) {
      const denial = await explainDeniedTopics(service, [topic]);
      throw new Error(denial ?? `The topic ${topic} does not exist. Call describe for the topics.`);
    }
    const partitions = partition === undefined ? undefined : new Set([partition]);
    const plan = await planGroupReset(service, detail, {
      topic: info,
      partitions,
      target: toTarget(to, shift),
    });
    await removeStoppedMembers(service, requirement);
    requireDone(await executeOffsetReset(service, plan));
    const unshiftedPartitions = plan.uncommitted.length > 0 ? plan.uncommitted : undefined;
    return {
      bootstrapServers,
      group,
      isNewGroup: detail.state === 'Dead' || undefined,
      offsets: plan.rows,
      unshiftedPartitions,
      warning: plan.describeWarning(englishLocalizer),
    };
  },
});

function toTarget(to: string | undefined, shift: number | undefined): ResetTarget {
  if (to !== undefined && shift === undefined) return parseResetTarget(to, 'to', Date.now());
  if (shift !== undefined && to === undefined) return { kind: 'shift', by: shift };
  throw new Error('reset requires either to or shift.');
}
