/** Describes a topic, one broker or all brokers for the lists of their configs. */
import type {
  AdminService,
  ConfigEntry,
  ConfigSource,
  DescribeConfigsOptions,
} from '../../client/adminService.ts';
import { type ConfigResource, readResourceConfigs } from '../../services/admin/configResource.ts';
import type { Target } from './tree.ts';

export interface ConfigOwner {
  /**
   * Unique within a cluster. Topic names cannot contain spaces, so they never collide with the IDs for
   * brokers.
   */
  readonly id: string;
  readonly target: Target;
  /**
   * The config sources that count as an override for this owner. Values from other sources are shown as
   * defaults.
   */
  readonly overrideSources: readonly ConfigSource[];
  readonly resource: ConfigResource;
  /** @throws {KafkaError} */
  read(admin: AdminService, options?: DescribeConfigsOptions): Promise<readonly ConfigEntry[]>;
}

export function topicConfigOwner(topic: string): ConfigOwner {
  return {
    id: topic,
    target: { topic },
    overrideSources: ['dynamic-topic'],
    ...withReader({ source: 'dynamic-topic', topic }),
  };
}

export function brokerConfigOwner(broker: number): ConfigOwner {
  return {
    id: `broker ${broker}`,
    target: { broker },
    overrideSources: ['dynamic-broker', 'dynamic-default-broker', 'static-broker'],
    ...withReader({ source: 'dynamic-broker', broker }),
  };
}

/**
 * The cluster-wide defaults for all brokers.
 * @param broker Any running broker. The current values are read from it.
 */
export function clusterConfigOwner(broker: number): ConfigOwner {
  return {
    id: 'all brokers',
    target: {},
    overrideSources: ['dynamic-default-broker', 'static-broker'],
    ...withReader({ source: 'dynamic-default-broker', broker }),
  };
}

function withReader(resource: ConfigResource): Pick<ConfigOwner, 'resource' | 'read'> {
  return { resource, read: (admin, options) => readResourceConfigs(admin, resource, options) };
}
