/** The types of `.eddy/cluster.json`, derived from `clusterFileRule`, which describes each key. */
import type { RuleValue } from '../../formats/schema/jsonRules.ts';
import type { clusterFileRule } from './clusterFileRule.ts';

export const clusterFilePath = '.eddy/cluster.json';

/** Paths are written as in the file: relative to the folder that contains `.eddy`, with forward slashes. */
export type ClusterFile = Omit<RuleValue<typeof clusterFileRule>, '$schema'>;

type Sections = Required<ClusterFile>;

export type ConfigValues = Sections['configs'];
export type ClusterFileTopic = Sections['topics'][string];
export type ClusterFileAcl = Sections['acls'][number];

/** An additional listener for programs on the host. Eddy's own tools always use the file's `port`. */
export type ClusterFileListener = Sections['listeners'][number];

/** The first broker's port, which the other brokers' ports follow, or a list with one port per broker. */
export type BrokerPorts = ClusterFileListener['port'];

export type ClusterFileContainers = Sections['containers'];

/** A listener that containers reach through a forwarder. With a list of hosts, one port applies to all. */
export type ClusterFileContainerListener = Required<ClusterFileContainers>['listeners'][number];
