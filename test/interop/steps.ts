/** The steps of `npm run test:interop`. Each step runs some test files against one cluster. */
import { findTests } from '../runner/findTests.ts';

export interface InteropStep {
  readonly title: string;
  /** The value of `EDDY_CLUSTER`. Without it, the tests use Eddy, or start their own cluster. */
  readonly cluster?: 'small-cache' | 'apache-kafka' | 'apache-kafka-3.9' | 'apache-kafka-2.8';
  readonly files: readonly string[];
  /** If true, CI runs the step for every submission. The other steps belong to the release stage. */
  readonly isEssential?: true;
}

/** A phase starts when all steps of the previous phase have ended. */
export type InteropPhase = readonly InteropStep[];

const gitInstall = 'interop/examples/gitInstall';
const healthyServices = 'interop/diagnosis/healthyLifecycle';
/** This file also tests `eddy publish`. */
const kcat = 'interop/clients/kcat';
/** The files of the clients take too long for one step, so these have their own. */
const javaClients = 'interop/clients/{java*,spring}';
/** This file checks the cluster after the other files of its step, so both steps of the clients have it. */
export const noFindings = 'interop/clients/noFindings';
/** These files start their own Eddy cluster or none, so a run against Apache Kafka would only repeat them. */
const ownClusterTests = [
  'conformance/eddy/{acls,crashes,holdPausedClients,namingPolicy,oauthBearer,scramUsers,security,typeHeaderFindings}',
  'conformance/deadline',
  'interop/clients/clientSetup',
];
/** The tests of the requests that the explorer, the dashboard and `.kafka` files send to any cluster. */
const externalClusterTests = [
  'interop/explorer/*',
  'conformance/eddy/{clusterClient,clientAdmin,clientGroups,topicReader,cloneTopic}',
];

/** These steps install and build projects. Each keeps a core busy, so they run before the others. */
const buildingSteps: readonly InteropStep[] = [
  { title: 'Examples of tests that start a cluster', files: findTests(['interop/examples/*'], [gitInstall]) },
  { title: 'Installation from a Git URL', files: findTests([gitInstall]) },
];

/** The steps are independent of each other. The longest ones start first. */
const mainSteps: readonly InteropStep[] = [
  {
    title: 'Apache Kafka 4.4: Eddy’s client',
    cluster: 'apache-kafka',
    files: findTests(['conformance/eddy/**/*', 'interop/explorer/*', kcat], ownClusterTests),
    isEssential: true,
  },
  {
    title: 'Diagnosis of faulty programs',
    files: findTests(['interop/diagnosis/*'], [healthyServices]),
    isEssential: true,
  },
  {
    title: 'Other clients against Eddy',
    files: findTests(['interop/clients/*'], [javaClients]),
    isEssential: true,
  },
  { title: 'Java clients against Eddy', files: findTests([javaClients, noFindings]), isEssential: true },
  {
    title: 'Apache Kafka 4.4: the traffic of untouched views',
    files: findTests(['interop/sharedCluster/*']),
  },
  {
    title: 'Apache Kafka 2.8 with ZooKeeper: the explorer',
    cluster: 'apache-kafka-2.8',
    // The practice consumers wait for session timeouts, so they skip the release in between.
    files: findTests([...externalClusterTests, 'conformance/eddy/practiceConsumer']),
  },
  { title: 'A Kafka Connect worker', files: findTests(['interop/connect/*']) },
  { title: 'Java consumers in a debugger', files: findTests(['interop/debugger/*']) },
  { title: 'Live cells of the client table', files: findTests(['interop/diagnosis/table/*']) },
  { title: 'Clients in a separate network namespace', files: findTests(['interop/containers/*']) },
  { title: 'Apache Kafka 4.4 with authentication and ACLs', files: findTests(['interop/logins/*']) },
  { title: 'Schemas against third-party libraries', files: findTests(['interop/schemas/*']) },
  {
    title: 'Apache Kafka 3.9 with a dedicated controller: the explorer',
    cluster: 'apache-kafka-3.9',
    files: findTests(externalClusterTests),
  },
  { title: 'Eddy on disk with a small cache: kcat', cluster: 'small-cache', files: findTests([kcat]) },
  { title: 'Samples in real consumers', files: findTests(['interop/samples/*']) },
  {
    title: 'The dashboard of the npm package in a browser',
    files: findTests(['interop/browser/*']),
    isEssential: true,
  },
  { title: 'Eddy’s metadata snapshots in Kafka 4.4', files: findTests(['interop/snapshots/*']) },
  {
    title: 'SARIF and JUnit output against third-party tools',
    files: findTests(['interop/{lint,runner}/*']),
  },
];

/** The steps that test Eddy. */
export const interopPhases: readonly InteropPhase[] = [
  buildingSteps,
  // A service that gets no CPU time for seconds causes a correct warning, so this step runs alone.
  [{ title: 'Healthy services', files: findTests([healthyServices]), isEssential: true }],
  mainSteps,
];

/** The steps that check the tests' expectations. They use neither Eddy's broker nor its client. */
export const referenceSteps: readonly InteropStep[] = [
  {
    title: 'Apache Kafka 4.4: conformance tests',
    cluster: 'apache-kafka',
    files: findTests(['conformance/**/*'], ['conformance/eddy/**/*', ...ownClusterTests]),
  },
  {
    title: 'Apache Kafka 4.4: other clients',
    cluster: 'apache-kafka',
    files: findTests(['interop/clients/*'], [kcat, ...ownClusterTests]),
  },
];

/** Returns the phases for an argument of `npm run test:interop`, or undefined if the argument is unknown. */
export function selectPhases(selection: string): readonly InteropPhase[] | undefined {
  switch (selection) {
    case '':
      return interopPhases;
    case 'essential':
      return interopPhases.map((phase) => phase.filter(({ isEssential }) => isEssential));
    case 'remaining':
      return interopPhases.map((phase) => phase.filter(({ isEssential }) => !isEssential));
    case 'reference':
      return [referenceSteps];
    default:
      return undefined;
  }
}

/** Three JVMs on a small machine sometimes miss a deadline. Against Eddy, a retry would hide a fault. */
export function getMaxRetries({ cluster }: InteropStep): number {
  return cluster?.startsWith('apache-kafka') ? 2 : 0;
}
