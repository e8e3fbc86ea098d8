/** The changes that give a cluster the content of a cluster file, and their descriptions. */
import { formatConfigs } from '../client/admin/configText.ts';
import type { AclTarget } from '../client/adminService.ts';
import type { ClusterService } from '../client/clusterService.ts';
import type { RegistryAdmin } from '../client/schemas/registryService.ts';
import type { SchemaSource } from '../schema/schema.ts';

export interface TargetCluster {
  readonly service: ClusterService;
  readonly registry?: RegistryAdmin | undefined;
}

export interface ClusterPlan {
  /** In the order in which they are applied. No change deletes anything. */
  readonly changes: readonly ClusterChange[];
  /** The differences that cannot be applied, one sentence or two each. */
  readonly notes: readonly string[];
}

export type ClusterChange =
  | {
      readonly kind: 'createTopic';
      readonly topic: string;
      /** Undefined selects the cluster's default. */
      readonly partitions: number | undefined;
      readonly replicationFactor: number | undefined;
      readonly configs: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'addPartitions'; readonly topic: string; readonly from: number; readonly to: number }
  | {
      readonly kind: 'setTopicConfigs';
      readonly topic: string;
      readonly configs: Readonly<Record<string, string>>;
      readonly previous: Readonly<Record<string, string | undefined>>;
    }
  | { readonly kind: 'setCompatibility'; readonly from: string | undefined; readonly to: string }
  | {
      readonly kind: 'registerSchema';
      readonly subject: string;
      /** The path as written in the cluster file. */
      readonly file: string;
      readonly source: SchemaSource;
    }
  | { readonly kind: 'createAcls'; readonly acl: AclTarget; readonly operations: readonly string[] };

/** The cluster or the registry rejected a change or a schema. The message names it. */
export class ApplyError extends Error {
  override readonly name = 'ApplyError';
}

/** Returns a phrase that starts with a lowercase verb, such as "create topic orders". */
export function formatChange(change: ClusterChange): string {
  switch (change.kind) {
    case 'createTopic': {
      const { topic, partitions, replicationFactor, configs } = change;
      const details = [
        partitions && `partitions: ${partitions}`,
        replicationFactor && `replication factor: ${replicationFactor}`,
        formatConfigs(configs),
      ].filter(Boolean);
      return `create topic ${topic}${details.length === 0 ? '' : ` (${details.join(', ')})`}`;
    }
    case 'addPartitions':
      return `add partitions to topic ${change.topic} (${change.from} -> ${change.to})`;
    case 'setTopicConfigs': {
      const details = Object.entries(change.configs).map(
        ([name, value]) => `${name}: ${change.previous[name] ?? 'not set'} -> ${value}`,
      );
      return `set configs of topic ${change.topic} (${details.join(', ')})`;
    }
    case 'setCompatibility':
      return `set the registry's default compatibility level (${change.from ?? 'not set'} -> ${change.to})`;
    case 'registerSchema':
      return `register ${change.file} in subject ${change.subject}`;
    case 'createAcls': {
      const { type, name, isPrefix, principal, isDenied } = change.acl;
      const resource = type === 'cluster' ? 'the cluster' : `${type} ${name}${isPrefix ? '*' : ''}`;
      return `${isDenied ? 'deny' : 'allow'} ${change.operations.join(', ')} on ${resource} for ${principal}`;
    }
  }
}
