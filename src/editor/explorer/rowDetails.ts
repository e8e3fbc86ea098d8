/** Loads the configs and ACLs of the Kafka view. They rarely change, so a poll does not contain them. */
import { KafkaError, toKafkaError } from '../../client/errors.ts';
import type { AclsState } from '../../views/sidebar/aclItems.ts';
import { type ConfigsResult, configsNodeId } from '../../views/sidebar/configItems.ts';
import { brokerConfigOwner, type ConfigOwner, topicConfigOwner } from '../../views/sidebar/configOwner.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import type { RowHandle } from './treePane.ts';

const noAclsLoaded = { connection: undefined, result: undefined };

export class RowDetails {
  readonly #clusters: ClusterAccess;
  readonly #onChange: () => void;
  /** The loaded configs, by the ID of their Configs row. */
  readonly #configs = new Map<string, ConfigsResult>();
  #acls: { readonly connection: ClusterConnection | undefined; readonly result: AclsState } = noAclsLoaded;

  constructor(clusters: ClusterAccess, onChange: () => void) {
    this.#clusters = clusters;
    this.#onChange = onChange;
  }

  get acls(): AclsState {
    return this.#acls.result;
  }

  getConfigs(owner: ConfigOwner): ConfigsResult | undefined {
    return this.#configs.get(configsNodeId(owner));
  }

  async loadConfigs(row: RowHandle): Promise<void> {
    if (!this.#configs.has(row.id)) await this.#readConfigs(row);
  }

  async reloadConfigs(row: RowHandle): Promise<void> {
    if (this.#configs.has(row.id)) await this.#readConfigs(row);
  }

  /** Does nothing unless the row is a Configs row. */
  async #readConfigs({ id, topic, broker }: RowHandle): Promise<void> {
    const { current } = this.#clusters;
    const owner = topic === undefined ? brokerConfigOwner(broker ?? -1) : topicConfigOwner(topic);
    if (current === undefined || id !== configsNodeId(owner)) return;
    const result = await owner.read(current.service.admin).catch(toKafkaError);
    // Discard the result if the connection changed. The new cluster may have a topic with the same name.
    if (current !== this.#clusters.current) return;
    this.#configs.set(id, result);
    this.#onChange();
  }

  /** Reads the ACLs once for each connection, and once after each reload. */
  async readAcls(): Promise<void> {
    const { current } = this.#clusters;
    if (current === this.#acls.connection) return;
    this.#acls = { connection: current, result: this.#acls.result };
    const result = await current?.service.admin.describeAcls().catch(toKafkaError);
    if (current !== this.#clusters.current) return;
    const isRetriable = result instanceof KafkaError && result.retriable;
    this.#acls = isRetriable ? noAclsLoaded : { connection: current, result };
    this.#onChange();
  }

  /** Reads the loaded configs of these rows again, and marks the ACLs as outdated. */
  async reload(rows: readonly RowHandle[]): Promise<void> {
    this.#acls = { ...this.#acls, connection: undefined };
    await Promise.all(rows.map((row) => this.reloadConfigs(row)));
  }

  clear(): void {
    this.#configs.clear();
    this.#acls = noAclsLoaded;
  }
}
