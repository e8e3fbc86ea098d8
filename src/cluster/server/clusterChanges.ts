/** The result of a request for the changes of an Eddy cluster. */

export interface ClusterRevision {
  /** Changes with the metadata, which includes configs and ACLs, and when the clock jumps. */
  readonly epoch: string;
  readonly sequence: number;
}

export interface ClusterChanges {
  readonly revision: ClusterRevision;
  /** Undefined in another epoch, or after a group was deleted. It omits Kafka's internal topics. */
  readonly changed: { readonly topics: readonly string[]; readonly groupIds: readonly string[] } | undefined;
  readonly hasOpenTransactions: boolean;
}
