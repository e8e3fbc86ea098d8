/** The changes that give a cluster the content of a cluster file, and their descriptions. */
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { formatConfigs } from '../../client/admin/configText.ts';
import type { AclTarget } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { LinkedVersion } from '../../client/schemas/versionRegistrar.ts';
import type { PlannedTopic } from '../admin/plannedTopics.ts';
import type { ConfigValues } from './clusterFile.ts';

export interface TargetCluster {
  readonly service: ClusterService;
  readonly registry?: RegistryAdmin | undefined;
  /** Translates the notes of a plan. Default: English. */
  readonly l10n?: Localizer;
}

export interface ClusterPlan {
  /** In the order in which they are applied. No change deletes a topic, schema or ACL. */
  readonly changes: readonly ClusterChange[];
  /** The differences that cannot be applied, one sentence or two each. */
  readonly notes: readonly string[];
  /** True if the cluster will lack something that the file declares. A note names it. */
  readonly isIncomplete?: boolean;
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
  | {
      readonly kind: 'addPartitions';
      readonly topic: string;
      readonly from: number;
      readonly to: number;
      readonly plannedTopic: PlannedTopic;
    }
  | {
      readonly kind: 'setTopicConfigs';
      readonly topic: string;
      readonly configs: Readonly<Record<string, string>>;
      /** The configs that return to their defaults. */
      readonly removed: readonly string[];
      /** The removed configs whose defaults could not be read. */
      readonly unknownDefaults?: readonly string[];
      readonly previous: Readonly<Record<string, string | undefined>>;
      readonly canDeleteMessages: boolean;
    }
  | {
      readonly kind: 'setCompatibility';
      /** Absent for the registry's default. */
      readonly subject?: string;
      readonly from: string | undefined;
      readonly to: string;
    }
  | {
      readonly kind: 'registerSchema';
      readonly subject: string;
      /** The path as written in the cluster file. */
      readonly file: string;
      readonly version: LinkedVersion;
    }
  | { readonly kind: 'createAcls'; readonly acl: AclTarget; readonly operations: readonly string[] };

/** The cluster or the registry rejected a change or a schema. The message names it. */
export class ApplyError extends Error {
  override readonly name = 'ApplyError';
}

export function canDeleteMessages(change: ClusterChange): boolean {
  return change.kind === 'setTopicConfigs' && change.canDeleteMessages;
}

/** Returns a phrase that starts with a lowercase verb, such as "create topic orders". */
export function formatChange(change: ClusterChange): string {
  return localizeChange(change, englishLocalizer);
}

export function localizeChange(change: ClusterChange, l10n: Localizer): string {
  switch (change.kind) {
    case 'createTopic': {
      const { topic, partitions, replicationFactor, configs } = change;
      const details = [
        partitions && l10n.t('partitions: {0}', String(partitions)),
        replicationFactor && l10n.t('replication factor: {0}', replicationFactor),
        formatConfigs(configs),
      ].filter(Boolean);
      return `${l10n.t('create topic {0}', topic)}${details.length === 0 ? '' : ` (${details.join(', ')})`}`;
    }
    case 'addPartitions':
      return l10n.t('add partitions to topic {0} ({1} -> {2})', change.topic, change.from, change.to);
    case 'setTopicConfigs': {
      const { topic, configs, removed, previous } = change;
      const details = [...Object.keys(configs), ...removed].map((name) => {
        const after = change.unknownDefaults?.includes(name) ? l10n.t('unknown default') : configs[name];
        return formatConfigChange(name, previous[name], after, l10n);
      });
      return l10n.t('set configs of topic {0} ({1})', topic, details.join(', '));
    }
    case 'setCompatibility': {
      const { from = l10n.t('not set'), to, subject } = change;
      if (subject !== undefined)
        return l10n.t('set the compatibility level of subject {0} ({1} -> {2})', subject, from, to);
      return l10n.t("set the registry's default compatibility level ({0} -> {1})", from, to);
    }
    case 'registerSchema':
      if (change.version.skipCompatibilityCheck)
        return l10n.t(
          'register {0} in subject {1} without a compatibility check',
          change.file,
          change.subject,
        );
      return l10n.t('register {0} in subject {1}', change.file, change.subject);
    case 'createAcls': {
      const { type, name, isPrefix, principal, isDenied } = change.acl;
      const resource = type === 'cluster' ? l10n.t('the cluster') : `${type} ${name}${isPrefix ? '*' : ''}`;
      const operations = change.operations.join(', ');
      return isDenied
        ? l10n.t('deny {0} on {1} for {2}', operations, resource, principal)
        : l10n.t('allow {0} on {1} for {2}', operations, resource, principal);
    }
  }
}

export function formatConfigChange(
  name: string,
  before: ConfigValues[string] | undefined,
  after: ConfigValues[string] | undefined,
  l10n: Localizer = englishLocalizer,
): string {
  return `${name}: ${before ?? l10n.t('not set')} -> ${after ?? l10n.t('not set')}`;
}
