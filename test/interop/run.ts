/**
 * `npm run test:interop`: checks Eddy's message declarations against Kafka's and runs the examples. It also
 * runs the conformance tests and third-party clients against Apache Kafka 4.4, those clients against Eddy,
 * and Eddy's client against older and secured Kafka clusters. Apache Kafka is the reference, so a test that
 * fails against it is wrong. Requires Java 17, Maven and kcat. Uses Python and Go if they are installed.
 */
import { spawn } from 'node:child_process';
import { existsSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { isInstalled } from './clients/command.ts';
import { resolveJars } from './mavenJars.ts';
import { pythonWithClients, pythonWithFrameworks } from './pythonEnvironment.ts';

const root = join(import.meta.dirname, '../..');
const mocha = join(root, 'node_modules/mocha/bin/mocha.js');
/** These files start their own Eddy cluster, so a run against Apache Kafka would only repeat them. */
const ownClusterTests =
  '{acls,crashes,holdPausedClients,namingPolicy,oauthBearer,scramUsers,security,typeHeaderFindings}';
const conformance = [
  'test/conformance/**/*.test.ts',
  `--ignore=test/conformance/eddy/${ownClusterTests}.test.ts`,
];
const clients = 'test/interop/clients/*.test.ts';
const snapshots = 'test/interop/snapshots/*.test.ts';
const examples = 'test/interop/examples/*.test.ts';
const gitInstall = 'test/interop/examples/gitInstall.test.ts';
const linter = 'test/interop/lint/*.test.ts';
const runner = 'test/interop/runner/*.test.ts';
const schemas = 'test/interop/schemas/*.test.ts';
const samples = 'test/interop/samples/*.test.ts';
const explorer = 'test/interop/explorer/*.test.ts';
const containers = 'test/interop/containers/*.test.ts';
const logins = 'test/interop/logins/*.test.ts';
const browser = 'test/interop/browser/*.test.ts';
const sharedCluster = 'test/interop/sharedCluster/*.test.ts';
const diagnosis = 'test/interop/diagnosis/*.test.ts';
const healthyServices = 'test/interop/diagnosis/healthyLifecycle.test.ts';
const liveCells = 'test/interop/diagnosis/table/*.test.ts';
const connect = 'test/interop/connect/*.test.ts';
const breakpoints = 'test/interop/debugger/*.test.ts';
/** The tests of the requests that the explorer, the dashboard and `.kafka` files send to any cluster. */
const externalClusterTests = [
  explorer,
  ...['clusterClient', 'clientAdmin', 'clientGroups', 'topicReader', 'cloneTopic'].map(
    (name) => `test/conformance/eddy/${name}.test.ts`,
  ),
];
/** These tests wait for session timeouts, so they run only against the oldest coordinator. */
const practiceConsumers = 'test/conformance/eddy/practiceConsumer.test.ts';

interface StepResult {
  readonly passed: number;
  readonly failed: number;
  readonly output: string;
}

/** Each step is a title and a function that runs it. */
type Step = readonly [title: string, run: () => Promise<StepResult>];

/** Most steps wait for timeouts of the protocol, so two steps would leave a core idle. */
const maxConcurrentSteps = 3;

/** These steps install and build projects. Each keeps a core busy, so they run before the others. */
const buildingSteps: readonly Step[] = [
  [
    'Examples of tests that start a cluster',
    () => runTests(eddyCluster(), examples, `--ignore=${gitInstall}`),
  ],
  ['Installation from a Git URL', () => runTests(eddyCluster(), gitInstall)],
];

/** The steps are independent of each other. The longest ones start first. */
const steps: readonly Step[] = [
  ['Apache Kafka 4.4: conformance tests', () => runTests('apache-kafka', ...conformance, explorer)],
  ['Diagnosis of faulty programs', () => runTests(eddyCluster(), diagnosis, `--ignore=${healthyServices}`)],
  [`Eddy (${eddyCluster()}): clients`, () => runTests(eddyCluster(), clients)],
  ['Apache Kafka 4.4: clients', () => runTests('apache-kafka', clients)],
  [
    'Apache Kafka 2.8 with ZooKeeper: the explorer',
    () => runTests('apache-kafka-2.8', ...externalClusterTests, practiceConsumers),
  ],
  ['A Kafka Connect worker', () => runTests(eddyCluster(), connect)],
  ['Clients in a separate network namespace', () => runTests(eddyCluster(), containers)],
  ['Apache Kafka 4.4: the traffic of untouched views', () => runTests(eddyCluster(), sharedCluster)],
  ['Apache Kafka 4.4 with authentication and ACLs: the explorer', () => runTests(eddyCluster(), logins)],
  ['Schemas against third-party libraries', () => runTests(eddyCluster(), schemas)],
  [
    'Apache Kafka 3.9 with a dedicated controller: the explorer',
    () => runTests('apache-kafka-3.9', ...externalClusterTests),
  ],
  [
    'Eddy on disk with a small cache: kcat',
    () => runTests('small-cache', 'test/interop/clients/kcat.test.ts'),
  ],
  ['Live cells of the client table', () => runTests(eddyCluster(), liveCells)],
  ['Java consumers in a debugger', () => runTests(eddyCluster(), breakpoints)],
  ['Samples in real consumers', () => runTests(eddyCluster(), samples)],
  ['The dashboard of the npm package in a browser', () => runTests(eddyCluster(), browser)],
  ['Eddy’s metadata snapshots in Kafka 4.4', () => runTests(eddyCluster(), snapshots)],
  ['Eddy’s messages against the definitions of Kafka 4.4', checkProtocol],
  ['SARIF and JUnit output against third-party tools', () => runTests(eddyCluster(), linter, runner)],
];

// Maven ends before the optimising compiler pays off.
process.env.MAVEN_OPTS ??= '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC';
process.env.NODE_COMPILE_CACHE ??= join(root, 'node_modules/.cache/node');
await requireCommands();
await Promise.all([installJars(), installSharedPythonEnvironments()]);
const outcomes = [
  ...(await runConcurrently(buildingSteps)),
  // A service that gets no CPU time for seconds causes a correct warning, so this step runs alone.
  ...(await runSteps([['Healthy services', () => runTests(eddyCluster(), healthyServices)]])),
  ...(await runConcurrently(steps)),
];
const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
const failed = outcomes.reduce((sum, outcome) => sum + outcome.failed, 0);
console.log(`\n${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

/** Runs before the steps, because Maven's local repository is not safe for concurrent downloads. */
async function installJars(): Promise<void> {
  const benchmarkOnly = ['java-embedded/pom.xml'];
  for (const pom of globSync('*/pom.xml', { cwd: import.meta.dirname, exclude: benchmarkOnly }))
    await resolveJars(join(import.meta.dirname, pom));
}

/** Runs before the steps, because two of them would otherwise install into the same folder. */
async function installSharedPythonEnvironments(): Promise<void> {
  if (!(await isInstalled('python3', '--version'))) return;
  await pythonWithClients();
  await pythonWithFrameworks();
}

async function runConcurrently(selected: readonly Step[]): Promise<readonly StepResult[]> {
  const queue = selected.values();
  const results = await Promise.all(Array.from({ length: maxConcurrentSteps }, () => runSteps(queue)));
  return results.flat();
}

/** Prints the output of each step when it has ended, so that concurrent steps do not mix their lines. */
async function runSteps(selected: Iterable<Step>): Promise<readonly StepResult[]> {
  const results: StepResult[] = [];
  for (const [title, run] of selected) {
    const startMs = Date.now();
    const result = await run();
    const seconds = Math.round((Date.now() - startMs) / 1000);
    console.log(
      `\n=== ${title}\n${result.output}=== ${result.passed} passed, ${result.failed} failed in ${seconds} s`,
    );
    results.push(result);
  }
  return results;
}

async function checkProtocol(): Promise<StepResult> {
  const { code, output } = await runNode(['test/interop/checkProtocol.ts']);
  return code === 0 ? { passed: 1, failed: 0, output } : { passed: 0, failed: 1, output };
}

/**
 * Runs Mocha with two retries, because timing depends on third-party clients and on three JVMs on a small
 * machine. A non-zero exit code counts as a failure even if the summary reports none.
 */
async function runTests(cluster: string, ...files: readonly string[]): Promise<StepResult> {
  const { code, output } = await runNode([mocha, '--exit', '--retries', '2', ...files], {
    EDDY_CLUSTER: cluster,
    EDDY_CLI: eddyCluster(),
    EDDY_BOOTSTRAP: '',
  });
  const passed = Number(/^ {2}(\d+) passing/m.exec(output)?.[1] ?? 0);
  const failed = Number(/^ {2}(\d+) failing/m.exec(output)?.[1] ?? 0);
  return { passed, failed: code === 0 ? failed : Math.max(failed, 1), output };
}

/** Selects the built bundle if it exists, and the sources otherwise. */
function eddyCluster(): 'dist' | 'eddy' {
  return existsSync(join(root, 'dist/cli.cjs')) ? 'dist' : 'eddy';
}

/** Runs Node.js, and returns its output. */
async function runNode(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<{ readonly code: number | null; readonly output: string }> {
  const child = spawn(process.execPath, [...args], {
    cwd: root,
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  return { code, output };
}

async function requireCommands(): Promise<void> {
  for (const [command, flag, help] of [
    ['java', '-version', 'a Java 17 JDK'],
    ['mvn', '-v', 'Maven'],
    ['kcat', '-V', 'kcat (apt-get install kcat)'],
  ] as const) {
    if (!(await isInstalled(command, flag))) {
      console.error(`${command} is missing: these tests need ${help}.`);
      process.exit(2);
    }
  }
}
