/** The tests that may be skipped in `.ci/run`. If a test lacks a program, install it there instead. */
export interface AllowedSkip {
  readonly file: string;
  /** A part of the title of the test or of its suite. Without it, the entry covers the whole file. */
  readonly title?: string;
  /** The values of `EDDY_CLUSTER`. Without them, the entry covers every cluster. */
  readonly clusters?: readonly string[];
  readonly reason: string;
}

const oldKafkaClusters: readonly string[] = ['apache-kafka-2.8', 'apache-kafka-3.9'];
const kafkaClusters: readonly string[] = ['apache-kafka', ...oldKafkaClusters];

export const allowedSkips: readonly AllowedSkip[] = [
  {
    file: 'test/conformance/eddy/brokerIsolation.test.ts',
    clusters: kafkaClusters,
    reason: 'Only Eddy can isolate a broker.',
  },
  {
    file: 'test/conformance/eddy/clientAdmin.test.ts',
    title: 'fails to describe the quorum of a ZooKeeper cluster',
    clusters: ['eddy', 'dist', 'apache-kafka', 'apache-kafka-3.9'],
    reason: 'These clusters use KRaft.',
  },
  {
    file: 'test/conformance/eddy/clientAdmin.test.ts',
    title: 'describes the quorum',
    clusters: ['apache-kafka-2.8'],
    reason: 'A ZooKeeper cluster has no quorum.',
  },
  {
    file: 'test/conformance/eddy/clientGroups.test.ts',
    title: 'describes a consumer protocol group',
    clusters: oldKafkaClusters,
    reason: 'The consumer protocol needs Kafka 4.',
  },
  {
    file: 'test/conformance/eddy/clusterClient.test.ts',
    title: 'more partitions than fit on one page',
    clusters: kafkaClusters,
    reason: 'Kafka needs minutes to create the topic.',
  },
  {
    file: 'test/conformance/eddy/faults.test.ts',
    clusters: kafkaClusters,
    reason: 'Only Eddy can inject faults.',
  },
  {
    file: 'test/conformance/eddy/practiceConsumer.test.ts',
    title: 'consumer protocol',
    clusters: oldKafkaClusters,
    reason: 'The consumer protocol needs Kafka 4.',
  },
  {
    file: 'test/conformance/eddy/publishWait.test.ts',
    title: 'dead letter',
    clusters: kafkaClusters,
    reason: 'Only Eddy links a dead letter to its message.',
  },
  {
    file: 'test/conformance/eddy/publishWait.test.ts',
    title: 'finds one failure',
    clusters: kafkaClusters,
    reason: 'Only Eddy links a dead letter to its message.',
  },
  {
    file: 'test/conformance/eddy/publishWait.test.ts',
    title: 'counts all messages that were committed after retries',
    clusters: kafkaClusters,
    reason: 'Only Eddy records the deliveries of a message.',
  },
  {
    file: 'test/conformance/eddy/publishWait.test.ts',
    title: 'prints no skip after a crash',
    clusters: kafkaClusters,
    reason: 'Only Eddy records the deliveries of a message.',
  },
  {
    file: 'test/conformance/eddy/publishWait.test.ts',
    title: 'notes that a share group',
    clusters: oldKafkaClusters,
    reason: 'Share groups need Kafka 4.',
  },
  {
    file: 'test/conformance/eddy/terminalAdmin.test.ts',
    title: 'registers, lists and prints a schema',
    clusters: kafkaClusters,
    reason: 'Kafka has no schema registry.',
  },
  {
    file: 'test/conformance/eddy/terminalProgress.test.ts',
    title: 'has stopped without a commit',
    clusters: kafkaClusters,
    reason: 'Kafka retains nothing about a partition without a commit.',
  },
  {
    file: 'test/conformance/raw/badInput.test.ts',
    title: 'use no memory for a declared frame size',
    clusters: kafkaClusters,
    reason: "The test measures the memory of Eddy's process.",
  },
  {
    file: 'test/conformance/raw/configEffects.test.ts',
    title: 'delete old records immediately',
    clusters: kafkaClusters,
    reason: 'Kafka checks retention only every five minutes.',
  },
  {
    file: 'test/conformance/raw/versionsOfOthers.test.ts',
    title: 'supports no API that these tests do not cover',
    clusters: kafkaClusters,
    reason: 'Kafka supports more APIs.',
  },
  {
    file: 'test/integration/cluster/server/network/listenerAddresses.test.ts',
    title: 'on ::1',
    reason: 'The machine may have no IPv6 loopback address.',
  },
  {
    file: 'test/integration/cluster/server/network/unavailablePorts.test.ts',
    title: 'on ::1',
    reason: 'The machine may have no IPv6 loopback address.',
  },
  {
    file: 'test/interop/clients/dumpLogSegments.test.ts',
    clusters: kafkaClusters,
    reason: "The tests read Eddy's files.",
  },
  {
    file: 'test/interop/containers/compose.test.ts',
    reason: 'Docker Engine needs kernel features that a sandbox may lack.',
  },
  {
    file: 'test/interop/containers/forwarder.test.ts',
    reason: 'A sandbox may forbid user namespaces.',
  },
  {
    file: 'test/interop/lint/sarif.test.ts',
    reason: 'The validator is a native program that does not run on every machine.',
  },
  {
    file: 'test/wine/launcher.test.ts',
    title: 'whose Korean path is not shared',
    reason: "Wine's cmd ignores chcp when it decodes a script.",
  },
];
