/**
 * `npm run test:interop`: runs the examples and third-party clients against Eddy, and Eddy's client against
 * Apache Kafka. `-- essential` selects the steps of every CI run, and `-- remaining` the others. With
 * `-- reference`, it runs the conformance tests and those clients against Apache Kafka instead: a test that
 * fails there is wrong. Requires Java 25, Maven and kcat. Uses Python and Go if they are installed.
 */
import { spawn } from 'node:child_process';
import { existsSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readReport } from '../runner/runJob.ts';
import { formatCounts, summarize, type TestTotals } from '../runner/summarize.ts';
import { isInstalled } from './clients/command.ts';
import { resolveJars } from './mavenJars.ts';
import { hasPython, pythonWithClients, pythonWithFrameworks } from './pythonEnvironment.ts';
import { getMaxRetries, type InteropStep, selectPhases } from './steps.ts';

const root = join(import.meta.dirname, '../..');
const mocha = join(root, 'node_modules/mocha/bin/mocha.js');
const reporter = join(import.meta.dirname, 'retryReporter.cjs');
/** Most steps wait for timeouts of the protocol, so fewer steps would leave a core idle. */
const maxConcurrentSteps = 4;

interface StepResult extends TestTotals {
  readonly output: string;
}

const selection = process.argv.slice(2).join(' ');
const phases = selectPhases(selection);
if (phases === undefined) {
  console.error(
    `Unknown argument: ${selection}. Pass "essential", "remaining", "reference", or no argument.`,
  );
  process.exit(2);
}

// Maven ends before the optimising compiler pays off.
process.env.MAVEN_OPTS ??= '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC';
process.env.NODE_COMPILE_CACHE ??= join(root, 'node_modules/.cache/node');
await requireCommands();
await Promise.all([installJars(), installSharedPythonEnvironments()]);
const outcomes: StepResult[] = [];
if (selection === '' || selection === 'essential')
  outcomes.push(await runAndPrint('Eddy’s messages against the definitions of Kafka 4.4', checkProtocol));
for (const phase of phases) outcomes.push(...(await runConcurrently(phase)));
for (const { output } of outcomes)
  for (const line of output.match(/^(retried|failed): .*/gm) ?? []) console.log(line);
const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
const failed = outcomes.reduce((sum, outcome) => sum + outcome.failed, 0);
const summary = summarize({ passed, failed, skipped: outcomes.flatMap((outcome) => outcome.skipped) });
console.log(summary.text);
process.exitCode = summary.hasPassed ? 0 : 1;

/** Runs before the steps, because Maven's local repository is not safe for concurrent downloads. */
async function installJars(): Promise<void> {
  const benchmarkOnly = ['java-embedded/pom.xml'];
  for (const pom of globSync('*/pom.xml', { cwd: import.meta.dirname, exclude: benchmarkOnly }))
    await resolveJars(join(import.meta.dirname, pom));
}

/** Runs before the steps, because two of them would otherwise install into the same folder. */
async function installSharedPythonEnvironments(): Promise<void> {
  if (!(await hasPython())) return;
  await pythonWithClients();
  await pythonWithFrameworks();
}

async function runConcurrently(selected: readonly InteropStep[]): Promise<readonly StepResult[]> {
  const queue = selected.values();
  const results = await Promise.all(Array.from({ length: maxConcurrentSteps }, () => runSteps(queue)));
  return results.flat();
}

async function runSteps(selected: Iterable<InteropStep>): Promise<readonly StepResult[]> {
  const results: StepResult[] = [];
  for (const step of selected) results.push(await runAndPrint(step.title, () => runTests(step)));
  return results;
}

/** Prints the output of a step when it has ended, so that concurrent steps do not mix their lines. */
async function runAndPrint(title: string, run: () => Promise<StepResult>): Promise<StepResult> {
  const startMs = Date.now();
  const result = await run();
  const seconds = Math.round((Date.now() - startMs) / 1000);
  const counts = formatCounts(result.passed, result.failed, result.skipped.length);
  console.log(`\n=== ${title}\n${result.output}=== ${counts} in ${seconds} s`);
  return result;
}

async function checkProtocol(): Promise<StepResult> {
  const { code, output } = await runNode(['test/interop/checkProtocol.ts']);
  if (code !== 0) return { passed: 0, failed: 1, skipped: [], output };
  return { passed: 1, failed: 0, skipped: [], output };
}

/** A non-zero exit code counts as a failure even if the summary reports none. */
async function runTests(step: InteropStep): Promise<StepResult> {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-interop-'));
  const reportFile = join(folder, 'report.json');
  const options = [`--retries=${getMaxRetries(step)}`, `--reporter=${reporter}`];
  const { code, output } = await runNode([mocha, ...options, ...step.files], {
    EDDY_CLUSTER: step.cluster ?? eddyCluster(),
    EDDY_CLI: eddyCluster(),
    EDDY_BOOTSTRAP: '',
    EDDY_TEST_REPORT: reportFile,
  });
  const { passed, failed, skipped } = readReport(reportFile);
  rmSync(folder, { recursive: true });
  return { passed, failed: code === 0 ? failed.length : Math.max(failed.length, 1), skipped, output };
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
    ['java', '-version', 'a Java 25 JDK'],
    ['mvn', '-v', 'Maven'],
    ['kcat', '-V', 'kcat (apt-get install kcat)'],
  ] as const) {
    if (!(await isInstalled(command, flag))) {
      console.error(`${command} is missing: these tests need ${help}.`);
      process.exit(2);
    }
  }
}
