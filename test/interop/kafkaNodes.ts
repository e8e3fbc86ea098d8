/**
 * Plans the nodes of an Apache Kafka cluster on 127.0.0.1 and their properties: 4.4 in KRaft combined mode,
 * 3.9 with a dedicated controller, and 2.8 with ZooKeeper. It does not start them.
 */

export type KafkaRelease = '4.4' | '3.9' | '2.8';

type Properties = Readonly<Record<string, string>>;

export interface NodePlan {
  readonly id: number;
  /** The Java main class. */
  readonly main: string;
  readonly properties: Properties;
  /** The client port. Undefined if the node is not a broker. */
  readonly port?: number;
  /** The port of the SASL listener. */
  readonly loginPort?: number;
}

export interface ClusterPlan {
  readonly release: KafkaRelease;
  /** The number of brokers. Their IDs start at 1. */
  readonly brokers: number;
  /** Added to the properties of every Kafka node. Overrides the defaults in this file. */
  readonly settings: Properties;
  /** Whether brokers have a second listener that requires authentication (SASL_PLAINTEXT). */
  readonly logins: boolean;
}

/**
 * The ID of the dedicated controller or ZooKeeper node. It is outside the range of broker IDs, as in most
 * clusters.
 */
const coordinatorNodeId = 100;
const localhost = '127.0.0.1';

/** @param freePort returns a different port on each call */
export function planNodes(plan: ClusterPlan, freePort: () => number): readonly NodePlan[] {
  const ids = Array.from({ length: plan.brokers }, (_, index) => index + 1);
  if (plan.release === '4.4') {
    const ports = new Map(ids.map((id) => [id, freePort()]));
    const quorum = quorumProperties(ports);
    return ids.map((id) => {
      const controller = `CONTROLLER://${localhost}:${ports.get(id)}`;
      return planBroker(plan, id, freePort, { 'process.roles': 'broker,controller', ...quorum }, controller);
    });
  }
  const port = freePort();
  if (plan.release === '3.9') {
    const quorum = quorumProperties(new Map([[coordinatorNodeId, port]]));
    const roles = { 'process.roles': 'controller', 'node.id': `${coordinatorNodeId}` };
    const listeners = `CONTROLLER://${localhost}:${port}`;
    const properties = { ...roles, listeners, ...quorum, ...commonProperties(plan) };
    return [
      { id: coordinatorNodeId, main: kafkaMainClass, properties },
      ...ids.map((id) => planBroker(plan, id, freePort, { 'process.roles': 'broker', ...quorum })),
    ];
  }
  const zooKeeper = { clientPort: `${port}`, clientPortAddress: localhost, dataDir: 'data' };
  const connect = { 'zookeeper.connect': `${localhost}:${port}`, 'zookeeper.connection.timeout.ms': '60000' };
  return [
    {
      id: coordinatorNodeId,
      main: 'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      properties: zooKeeper,
    },
    ...ids.map((id) => planBroker(plan, id, freePort, { 'broker.id': `${id}`, ...connect })),
  ];
}

const kafkaMainClass = 'kafka.Kafka';

/** @param ports the controller ports by node ID */
function quorumProperties(ports: ReadonlyMap<number, number>): Properties {
  return {
    'controller.listener.names': 'CONTROLLER',
    'controller.quorum.voters': [...ports].map(([id, port]) => `${id}@${localhost}:${port}`).join(','),
  };
}

function planBroker(
  plan: ClusterPlan,
  id: number,
  freePort: () => number,
  role: Properties,
  ...extraListeners: readonly string[]
): NodePlan {
  const port = freePort();
  const loginPort = plan.logins ? freePort() : undefined;
  const login = loginPort === undefined ? [] : [`LOGIN://${localhost}:${loginPort}`];
  const properties = {
    ...('process.roles' in role ? { 'node.id': `${id}` } : {}),
    ...role,
    listeners: [`PLAINTEXT://${localhost}:${port}`, ...login, ...extraListeners].join(','),
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT',
    'num.partitions': '3',
    'default.replication.factor': `${plan.brokers}`,
    'offsets.topic.replication.factor': `${plan.brokers}`,
    'transaction.state.log.replication.factor': `${plan.brokers}`,
    ...commonProperties(plan),
  };
  return { id, main: kafkaMainClass, port, properties, ...(loginPort === undefined ? {} : { loginPort }) };
}

function commonProperties({ settings }: ClusterPlan): Properties {
  return { 'log.dirs': 'logs', 'num.network.threads': '2', 'num.io.threads': '4', ...settings };
}
