/** The suites of `test/run.ts`, and the processes that run each of them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findTests } from './findTests.ts';

/** One process: an npm script, which counts as one test, or mocha with some test files. */
export interface Job {
  readonly suite: Suite;
  readonly title: string;
  /**
   * `computing` jobs keep a core busy, and run two at a time. `waiting` jobs mostly wait for timeouts of the
   * protocol, and all run at the same time, after the build. `browser` jobs need Chromium,
   * and `workbench` jobs also need the VSIX. Both run last.
   */
  readonly kind: 'computing' | 'waiting' | 'browser' | 'workbench';
  readonly script?: string;
  readonly files: readonly string[];
  /** The Electron executable that runs mocha, instead of Node. */
  readonly electron?: string;
}

export type Suite =
  (typeof quickSuites | typeof slowSuites)[number] | 'soak' | 'oldest' | 'build' | 'interop' | 'wine';

/** The suites of `npm test`, which omits their slow files. They need no browser and download nothing. */
const quickSuites = [
  'types',
  'lint',
  'dead-code',
  'tidy',
  'unit',
  'scenarios',
  'clients',
  'package',
] as const;
const slowSuites = ['full', 'integration', 'histories', 'protocol', 'releases', 'e2e', 'browser'] as const;

/** The names that select several suites. */
const suiteGroups: ReadonlyMap<string, readonly Suite[]> = new Map<string, readonly Suite[]>([
  ['quick', quickSuites],
  ['slow', slowSuites],
  ['all', [...quickSuites, ...slowSuites]],
  ['simulation', ['scenarios', 'histories']],
  ['conformance', ['clients', 'protocol']],
]);

export const suiteNames: readonly string[] = [
  ...suiteGroups.keys(),
  ...quickSuites,
  ...slowSuites,
  'soak',
  'oldest',
];

const root = join(import.meta.dirname, '..', '..');
const slowestWorkbenchFiles = [
  'product',
  'stock',
  'lifecycle',
  'learn',
  'windows',
  'remote',
  'schemas',
  'activities',
];

/**
 * Returns the jobs of the named suites, the longest of each kind first. No file is in two of them. A job of
 * `soak` or `full` runs more cases of its files, so it takes these files from the other jobs. Only `oldest`
 * repeats files, in the oldest workbench. A suite has its slow files unless only `quick` selects it.
 */
export function selectJobs(names: readonly string[]): readonly Job[] {
  const suites = expandGroups(names);
  const otherSuites = expandGroups(names.filter((name) => name !== 'quick'));
  const soakJobs = suites.has('soak') ? listSoakJobs() : [];
  const fullJobs = suites.has('full') ? listFullJobs() : [];
  const jobs = removeRepeatedFiles([...soakJobs, ...fullJobs, ...listJobs()]).map((job) => {
    const omitsSlowFiles = quickSuites.some((suite) => suite === job.suite && !otherSuites.has(suite));
    return omitsSlowFiles ? { ...job, files: job.files.filter((file) => !isSlow(file)) } : job;
  });
  const oldestJobs = ['firstMinute', 'mcp'].map((name) => mochaJob('oldest', 'workbench', `e2e/${name}`));
  return [...jobs, ...oldestJobs].filter(({ suite }) => suites.has(suite));
}

/**
 * Returns the jobs that run exactly the selected test files, each in the way that its suite runs it. An edited
 * file runs all its cases, because a short run could skip the edited case.
 */
export function selectFileJobs(selected: readonly string[], edited: readonly string[]): readonly Job[] {
  const fullJobs = listFullJobs().map((job) => ({
    ...job,
    files: job.files.filter((file) => edited.includes(file) && isShortened(file)),
  }));
  const jobs = removeRepeatedFiles([
    ...fullJobs,
    ...listJobs(),
    mochaJob('interop', 'waiting', 'interop/**/*'),
  ])
    .map((job) => retainFiles(job, selected))
    .filter(({ files }) => files.length > 0);
  const wineFiles = selected.filter((file) => file.startsWith('test/wine/'));
  if (wineFiles.length === 0) return jobs;
  return [...jobs, scriptJob('wine', `test:wine -- ${wineFiles.join(' ')}`)];
}

/**
 * Returns the jobs that test the broker, its clients, TLS, key stores and compression in an Electron
 * executable. Electron has its own builds of V8 and zlib, and BoringSSL instead of OpenSSL.
 */
export function selectElectronJobs(electron: string): readonly Job[] {
  const files = findTests([
    'unit/{client,cluster/broker,cluster/server,formats/protocol,services/savedClusters}/**/*',
    'unit/services/clusters/embedded/keyStore',
    'integration/{client,cluster,editor/terminal}/**/*',
    'integration/cli/proxyAgent',
    'conformance/{kafkajs,platformatic,raw}/*',
    'conformance/eddy/{oauthBearer,security}',
  ]);
  return selectFileJobs(files, []).map((job) => ({ ...job, electron }));
}

/** Returns true if the file has the comment that moves it from `npm test` to the suite `full`. */
export function isSlow(file: string): boolean {
  return /^\/\/ @slow$/m.test(readFileSync(join(root, file), 'utf8'));
}

function isShortened(file: string): boolean {
  return readFileSync(join(root, file), 'utf8').includes("/shortRun.ts';");
}

function expandGroups(names: readonly string[]): ReadonlySet<string> {
  return new Set(names.flatMap((name) => suiteGroups.get(name) ?? name));
}

function retainFiles(job: Job, retained: readonly string[]): Job {
  return { ...job, files: job.files.filter((file) => retained.includes(file)) };
}

/** A file belongs to the first job that matches it. */
function listJobs(): readonly Job[] {
  const seeded = '{cluster,transactions,*Group,fastRejoin,smallCache,quorum,mutationSeeds,deadLetters}';
  const workbenchFiles = new Set([
    ...slowestWorkbenchFiles.map((name) => `test/e2e/${name}.test.ts`),
    ...findTests(['e2e/*']),
  ]);
  return [
    mochaJob('histories', 'computing', `simulation/${seeded}`),
    mochaJob('unit', 'computing', 'unit/{cluster/broker,formats/protocol,formats/schema}/**/*'),
    mochaJob('unit', 'computing', 'unit/{analysis,services/lint,formats/naming}/**/*'),
    mochaJob('unit', 'waiting', 'unit/{client,services/clusters,cluster/server}/**/*'),
    mochaJob('unit', 'computing', 'unit/**/*'),
    scriptJob('lint', 'check:lint'),
    // Parallel checkers repeat each other's work, and the other jobs already use the cores.
    scriptJob('types', 'check:types -- --singleThreaded'),
    scriptJob('types', 'check:shipped -- --singleThreaded'),
    scriptJob('dead-code', 'check:dead'),
    mochaJob('scenarios', 'computing', 'simulation/**/*'),
    mochaJob('tidy', 'computing', 'tidy'),
    mochaJob('package', 'waiting', 'package/mcp*'),
    mochaJob('package', 'waiting', 'package/[a-f]*'),
    mochaJob('package', 'waiting', 'package/**/*'),
    mochaJob('clients', 'waiting', 'conformance/{kafkajs/*,platformatic/*,eddy/commandLine}'),
    mochaJob('integration', 'waiting', 'integration/{services,views}/**/*'),
    mochaJob('integration', 'waiting', 'integration/**/*'),
    mochaJob('protocol', 'waiting', 'conformance/*'),
    mochaJob('protocol', 'waiting', 'conformance/eddy/[a-f]*'),
    mochaJob('protocol', 'waiting', 'conformance/eddy/**/*'),
    mochaJob('protocol', 'waiting', 'conformance/**/*'),
    mochaJob('releases', 'waiting', 'releases/*'),
    ...[...workbenchFiles].map(
      (file): Job => ({ suite: 'e2e', kind: 'workbench', title: file, files: [file] }),
    ),
    ...findTests(['browser/*']).map(
      (file): Job => ({ suite: 'browser', kind: 'browser', title: file, files: [file] }),
    ),
  ];
}

/** Returns the jobs for everything that `npm test` shortens or omits. */
function listFullJobs(): readonly Job[] {
  const jobs = [
    mochaJob('full', 'computing', 'unit/{cluster/broker,formats/protocol,formats/schema}/**/*'),
    mochaJob('full', 'waiting', 'unit/{client,services/clusters,cluster/server}/**/*'),
    mochaJob('full', 'computing', 'unit/**/*'),
    mochaJob('full', 'computing', 'simulation/**/*'),
    mochaJob('full', 'waiting', 'package/[a-f]*'),
    mochaJob('full', 'waiting', 'package/**/*'),
  ];
  return jobs.map((job) => ({
    ...job,
    files: job.files.filter((file) => isShortened(file) || isSlow(file)),
  }));
}

function listSoakJobs(): readonly Job[] {
  return [
    mochaJob('soak', 'computing', 'simulation/{cluster,transactions,*Group}'),
    mochaJob('soak', 'waiting', 'conformance/eddy/crashes'),
  ];
}

function removeRepeatedFiles(jobs: readonly Job[]): readonly Job[] {
  const taken = new Set<string>();
  return jobs.map((job) => {
    const files = job.files.filter((file) => !taken.has(file));
    for (const file of files) taken.add(file);
    return { ...job, files };
  });
}

function mochaJob(suite: Suite, kind: Job['kind'], pattern: string): Job {
  return { suite, kind, title: `test/${pattern}`, files: findTests([pattern]) };
}

export function scriptJob(suite: Suite, script: string): Job {
  return { suite, kind: 'computing', title: `npm run ${script}`, script, files: [] };
}
