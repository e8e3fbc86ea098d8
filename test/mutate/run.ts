/** `npm run mutate` injects small bugs into a copy of the work tree, and lists those that no test detects. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { seededRandom } from '../simulation/seededRandom.ts';
import { findMutants, type Mutant } from './findMutants.ts';
import { MutationRun } from './mutationRun.ts';
import { RelatedTests } from './relatedTests.ts';
import { Sandbox } from './sandbox.ts';
import { listProjectFiles, type SelectedSource, selectSources } from './selectSources.ts';

const usage = `Usage: npm run mutate -- [FOLDER_OR_FILE…] [OPTIONS]

  --since COMMIT  mutate only the lines that changed since this commit (default without a path: HEAD)
  --count N       the size of the sample (default: 30)
  --seed N        the same seed selects the same mutants of the same sources (default: 1)
  --near          run only the tests in a source's own folders, and those that import it directly
  --jobs N        the number of parallel test processes (default: the number of cores, at most 4)`;

const maxCount = 5_000;
const maxSeed = 2 ** 32 - 1;
const maxJobs = 32;

// Without a listener, a signal would skip the clean-up on exit.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(130));
try {
  await main();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(2);
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      since: { type: 'string' },
      count: { type: 'string', default: '30' },
      seed: { type: 'string', default: '1' },
      near: { type: 'boolean', default: false },
      jobs: { type: 'string', default: String(Math.min(availableParallelism(), 4)) },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return console.log(usage);
  const count = parseNumber('--count', values.count, maxCount);
  const seed = parseNumber('--seed', values.seed, maxSeed);
  const jobs = parseNumber('--jobs', values.jobs, maxJobs);
  if (positionals.length === 0) values.since ??= 'HEAD';
  const sources = selectSources(positionals, values.since);
  if (sources.length === 0) throw new Error(`No source in src or webview is selected.\n\n${usage}`);

  // Everything after this copy is independent of further edits in the work tree.
  const files = listProjectFiles([]).filter((file) => file !== 'node_modules');
  const firstSandbox = createSandbox('.', files);
  const otherSandboxes = Array.from({ length: jobs - 1 }, () => createSandbox(firstSandbox.root, files));
  const candidates = await findCandidates(sources, firstSandbox);
  const mutants = drawSample(candidates, count, seed);
  console.log(`Seed ${seed} selects ${mutants.length} of ${candidates.length} mutants`);

  const related = new RelatedTests(firstSandbox.root);
  const run = new MutationRun(mutants, [firstSandbox, ...otherSandboxes]);
  await run.runRound((source) => related.findNear(source));
  if (!values.near) await run.runRound((source) => related.findFar(source));
  run.printSummary();
}

function parseNumber(option: string, text: string, max: number): number {
  const value = Number(text);
  if (Number.isInteger(value) && value >= 1 && value <= max) return value;
  throw new Error(`${option} must be a whole number from 1 to ${max}, but it is "${text}".`);
}

function createSandbox(folder: string, files: readonly string[]): Sandbox {
  const sandbox = new Sandbox();
  process.once('exit', () => sandbox.dispose());
  sandbox.copyFrom(folder, files);
  return sandbox;
}

async function findCandidates(sources: readonly SelectedSource[], sandbox: Sandbox): Promise<Mutant[]> {
  const candidates: Mutant[] = [];
  for (const { file, lines } of sources) {
    const mutants = await findMutants(file, sandbox.read(file));
    candidates.push(...mutants.filter(({ line }) => lines === undefined || lines.has(line)));
  }
  return candidates;
}

/** Returns the sample in the order of the candidates. */
function drawSample(candidates: readonly Mutant[], count: number, seed: number): readonly Mutant[] {
  const random = seededRandom(seed);
  const indexes = new Set<number>();
  while (indexes.size < Math.min(count, candidates.length))
    indexes.add(Math.floor(random() * candidates.length));
  return candidates.filter((_, index) => indexes.has(index));
}
