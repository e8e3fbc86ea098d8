/** Generates a pipeline with bystanders from a seed, runs a load through it, and records what the checkers need. */
import { limitBytes, PipelineCluster, type Program } from './pipelineCluster.ts';
import { messageBytes, PipelineProducer } from './pipelineProducer.ts';
import { PipelineStage, repartitionTopic, type StageOptions } from './pipelineStage.ts';

export interface PipelineHistory {
  /** The generated choices, for a failure's message. */
  readonly description: string;
  readonly hasFinished: boolean;
  readonly hasKills: boolean;
  readonly producers: readonly PipelineProducer[];
  /** A load test without a consumer, and a service whose group keeps up. */
  readonly bystanders: readonly PipelineProducer[];
  /** The producer whose group is stuck or suspended, if there is one. */
  readonly blocked: PipelineProducer | undefined;
  /** The partitions whose log start has passed the commit of a running group. */
  readonly losses: readonly string[];
  readonly isFixtureTrimmed: boolean;
  readonly maxHeldBytes: number;
  /** The reports of throttled topics, as `topic group slowed` or `topic group rejected`. */
  readonly reports: ReadonlySet<string>;
}

const planners = {
  chain: planChain,
  repartition: (cluster: PipelineCluster) => planOwnOutput(cluster, repartitionTopic),
  through: (cluster: PipelineCluster) => planOwnOutput(cluster, 'through'),
  join: planJoin,
};
const shapes = ['chain', 'chain', 'repartition', 'through', 'join'] as const;
const mebibyte = 2 ** 20;
const loadCount = (3 * limitBytes) / messageBytes;
const longSessionMs = 1_800_000;

export function playPipeline(place: 'in memory' | 'on disk', seed: number): PipelineHistory {
  const cluster = new PipelineCluster(place, seed);
  const shape = cluster.pick(...shapes);
  const isPrefilled = cluster.random() < 0.3;
  const neighbour = isPrefilled ? 'none' : cluster.pick('none', 'stuck', 'suspended');
  const hasKills = cluster.random() < 0.4;
  const topics = [
    'in',
    'side',
    'first',
    'second',
    'through',
    'out',
    'fixture',
    'metrics',
    'calls',
    'blocked',
  ];
  for (const topic of topics) cluster.createTopic(topic);
  cluster.createTopic(repartitionTopic, { 'retention.ms': '-1' });
  const source = new PipelineProducer(cluster, 'in');
  fill(cluster, new PipelineProducer(cluster, 'fixture'), limitBytes / 32);
  if (isPrefilled) fill(cluster, source, limitBytes);

  const stages = planners[shape](cluster).map((options) => new PipelineStage(cluster, options));
  const others = [new PipelineStage(cluster, planReader('api', 'calls', longSessionMs))];
  if (neighbour !== 'none')
    others.push(
      new PipelineStage(
        cluster,
        planReader('billing', 'blocked', neighbour === 'stuck' ? longSessionMs : 6_000),
      ),
    );
  const allStages = [...stages, ...others];
  cluster.run(() => allStages.every(({ hasJoined }) => hasJoined), 60_000);

  const bystanders = [
    new PipelineProducer(cluster, 'metrics'),
    new PipelineProducer(cluster, 'calls'),
  ] as const;
  cluster.start(sendSteadily(cluster, bystanders[0], 8));
  cluster.start(sendSteadily(cluster, bystanders[1], 1));
  const blocked = others[1] && new PipelineProducer(cluster, 'blocked');
  if (others[1] !== undefined) others[1].isSuspended = true;
  if (blocked !== undefined) cluster.start(blocked.send(Number.POSITIVE_INFINITY, mebibyte));
  cluster.start(source.send(loadCount, mebibyte));
  const side = new PipelineProducer(cluster, 'side');
  const sideCount = shape === 'join' ? loadCount / 2 : 0;
  cluster.start(side.send(sideCount, mebibyte));
  if (hasKills) cluster.start(killBrokers(cluster));
  const observed = { losses: new Set<string>(), reports: new Set<string>(), maxHeldBytes: 0 };
  cluster.start(observe(cluster, allStages, observed));

  const outputs = stages.flatMap(({ options }) => options.routes.flatMap(({ output }) => output ?? []));
  const producers = [source, side, ...outputs];
  const endCount = source.acknowledgedCount + loadCount;
  const hasCaughtUp = (stage: PipelineStage): boolean =>
    stage.positions.every(
      ({ topic, partition, offset }) =>
        offset >= (cluster.findLeader(topic, partition)?.log.logEndOffset ?? Infinity) - 1,
    );
  const isDone = (): boolean =>
    source.acknowledgedCount === endCount &&
    side.acknowledgedCount === sideCount &&
    producers.every(({ bufferedCount }) => bufferedCount === 0) &&
    stages.every(hasCaughtUp) &&
    (blocked === undefined || blocked.rejections.length > 0);
  const hasFailed = (): boolean => producers.some(({ rejections }) => rejections.length > 0);
  cluster.run(() => isDone() || hasFailed(), 3_600_000);
  const hasFinished = isDone();
  // The observer has yet to read the last state.
  cluster.run(() => false, 200);
  const plans = stages.map(({ options: { routes, ...options } }) => ({
    ...options,
    transactional: routes[0]?.output?.transactionalId,
  }));
  return {
    description: JSON.stringify({ shape, isPrefilled, neighbour, hasKills, plans }),
    hasFinished,
    hasKills,
    producers,
    bystanders,
    blocked,
    ...observed,
    losses: [...observed.losses],
    isFixtureTrimmed: (cluster.findLeader('fixture', 0)?.log.logStartOffset ?? 0) > 0,
  };
}

function planChain(cluster: PipelineCluster): readonly StageOptions[] {
  const inputs = ['in', 'first', 'second'].slice(0, cluster.pick(1, 2, 3));
  return inputs.map((input, index) => ({
    groupId: `${input}-reader`,
    routes: [
      { input, output: new PipelineProducer(cluster, inputs[index + 1] ?? 'out', cluster.random() < 0.3) },
    ],
    commitIntervalMs: cluster.pick(100, 5_000, 30_000),
    bytesPerSecond: cluster.pick(mebibyte / 4, mebibyte, 8 * mebibyte),
    bufferBytes: cluster.pick(messageBytes * 4, limitBytes / 16, limitBytes / 4),
    sessionTimeoutMs: longSessionMs,
  }));
}

/** One group reads its own output, so only its commit can shrink either backlog. */
function planOwnOutput(cluster: PipelineCluster, topic: string): readonly StageOptions[] {
  return planStreams(cluster, [
    { input: 'in', output: new PipelineProducer(cluster, topic) },
    { input: topic, output: new PipelineProducer(cluster, 'out') },
  ]);
}

/** One group reads two flooded topics, and writes neither. */
function planJoin(cluster: PipelineCluster): readonly StageOptions[] {
  const output = new PipelineProducer(cluster, 'out');
  return planStreams(cluster, [
    { input: 'in', output },
    { input: 'side', output },
  ]);
}

function planStreams(cluster: PipelineCluster, routes: StageOptions['routes']): readonly StageOptions[] {
  const bufferBytes = cluster.pick(limitBytes / 32, limitBytes / 8);
  const bytesPerSecond = cluster.pick(mebibyte, 8 * mebibyte);
  return [
    {
      groupId: 'streams',
      routes,
      commitIntervalMs: 30_000,
      bytesPerSecond,
      bufferBytes,
      sessionTimeoutMs: longSessionMs,
    },
  ];
}

function planReader(groupId: string, input: string, sessionTimeoutMs: number): StageOptions {
  return {
    groupId,
    routes: [{ input }],
    commitIntervalMs: 2_000,
    bytesPerSecond: mebibyte,
    bufferBytes: 0,
    sessionTimeoutMs,
  };
}

export function fill(cluster: PipelineCluster, producer: PipelineProducer, bytes: number): void {
  cluster.start(producer.send(bytes / messageBytes, mebibyte));
  cluster.run(() => producer.acknowledgedCount === bytes / messageBytes, 600_000);
}

function* sendSteadily(
  cluster: PipelineCluster,
  producer: PipelineProducer,
  countPerSecond: number,
): Program {
  for (;;) {
    yield* producer.send(countPerSecond, mebibyte);
    yield* cluster.sleep(1_000);
  }
}

function* killBrokers(cluster: PipelineCluster): Program {
  for (;;) {
    yield* cluster.sleep(10_000 + 80_000 * cluster.random());
    const nodeId = cluster.pick(1, 2, 3);
    cluster.test.cluster.killNode(nodeId);
    yield* cluster.sleep(10_000 * cluster.random());
    cluster.test.cluster.startNode(nodeId);
  }
}

function* observe(
  cluster: PipelineCluster,
  stages: readonly PipelineStage[],
  observed: { readonly losses: Set<string>; readonly reports: Set<string>; maxHeldBytes: number },
): Program {
  for (;;) {
    for (const { topic, partition, committedOffset } of stages.flatMap(({ positions }) => positions)) {
      const startOffset = cluster.findLeader(topic, partition)?.log.logStartOffset ?? 0;
      if (startOffset > committedOffset) observed.losses.add(`${topic}-${partition}`);
    }
    const { heldBytes, throttledTopics = [] } = cluster.test.cluster.memoryLimit.usage;
    observed.maxHeldBytes = Math.max(observed.maxHeldBytes, heldBytes);
    for (const { name, groupId, rejectionReason } of throttledTopics)
      observed.reports.add(`${name} ${groupId} ${rejectionReason === undefined ? 'slowed' : 'rejected'}`);
    yield* cluster.sleep(100);
  }
}
