/** Reads the lag from the `describe` tool. Its connection lasts for a whole history, as in a server. */
import assert from 'node:assert/strict';
import type { ClusterProfile } from '../../../../src/client/model.ts';
import { McpClusters } from '../../../../src/mcp/mcpClusters.ts';
import { Secrets } from '../../../../src/mcp/secrets.ts';
import type { ToolContext } from '../../../../src/mcp/tool.ts';
import { describeTool, listGroups } from '../../../../src/mcp/tools/describeTool.ts';
import type { LagScope } from './expectLag.ts';
import type { ShownLag, ViewReading } from './findViolations.ts';
import { topics } from './steps.ts';

interface LagResult {
  readonly lag?: number | undefined;
  readonly isApproximate?: boolean | undefined;
}

interface GroupResult extends LagResult {
  readonly groupId: string;
  readonly partitions: readonly (LagResult & { readonly topic: string; readonly partition: number })[];
}

export class McpView {
  readonly #clusterName: string;
  readonly #context: ToolContext;

  constructor(profile: ClusterProfile, root: string) {
    const secrets = new Secrets();
    const clusters = new McpClusters(
      { root, remoteClusters: [profile], startCluster: () => assert.fail() },
      secrets,
    );
    this.#clusterName = profile.name;
    this.#context = { clusters, root, secrets, signal: new AbortController().signal };
  }

  async read(): Promise<readonly ViewReading[]> {
    const { groups } = await this.#describe<{ readonly groups: readonly GroupResult[] }>({});
    const listed = groups.map((result) => toLag({ group: result.groupId }, result));
    const described: ShownLag[] = [];
    for (const { group } of listed) {
      const result = await this.#describe<GroupResult>({ group });
      described.push(toLag({ group }, result));
      for (const { topic, partition, ...lag } of result.partitions)
        described.push(toLag({ group, topic, partition }, lag));
    }
    return [
      { view: 'the MCP overview', levels: ['group'], lags: listed },
      { view: 'the MCP group', levels: ['group', 'partition'], lags: described },
      { view: 'the MCP topic', levels: ['topic'], lags: await this.#readTopics() },
    ];
  }

  close(): Promise<void> {
    return this.#context.clusters.close();
  }

  /** Reads only the groups of each topic. Its whole description would also scan the code. */
  async #readTopics(): Promise<readonly ShownLag[]> {
    const cluster = await this.#context.clusters.get(this.#clusterName);
    const groups = await cluster.service.describeGroups();
    const lags: ShownLag[] = [];
    for (const topic of topics)
      for (const result of await listGroups(cluster, groups, topic))
        lags.push(toLag({ group: result.groupId, topic }, result));
    return lags;
  }

  async #describe<Result>(args: object): Promise<Result> {
    return (await describeTool.run({ cluster: this.#clusterName, ...args }, this.#context)) as Result;
  }
}

function toLag(scope: LagScope, { lag, isApproximate = false }: LagResult): ShownLag {
  return { ...scope, lag, isApproximate };
}
