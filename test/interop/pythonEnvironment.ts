/** Creates Python virtual environments outside the checkout, from the requirements files in `python/`. */
import { readFileSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isInstalled, run } from './clients/command.ts';
import { cacheFolder, hashContents } from './mavenJars.ts';

export const pythonFolder = join(import.meta.dirname, 'python');
const root = join(import.meta.dirname, '../..');
/** `.python-version` contains 3.14, because Quix Streams needs it. See `requirements-frameworks.txt`. */
const pythonCommand = `python${readFileSync(join(root, '.python-version'), 'utf8').trim()}`;

/** Returns true if the Python version of `.python-version` is installed. */
export function hasPython(): Promise<boolean> {
  return isInstalled(pythonCommand, '--version');
}

/** Returns the path of an interpreter with the Kafka clients. */
export function pythonWithClients(): Promise<string> {
  return ensureEnvironment('requirements.txt', 'kafka, confluent_kafka, aiokafka');
}

/** Returns the path of an interpreter with Quix Streams and Faust, which need other client versions. */
export function pythonWithFrameworks(): Promise<string> {
  return ensureEnvironment('requirements-frameworks.txt', 'faust, quixstreams');
}

/** Returns the path of an interpreter with third-party schema libraries. */
export function pythonForSchemas(): Promise<string> {
  return ensureEnvironment(
    'requirements-schemas.txt',
    'confluent_kafka, fastavro, grpc_tools, google.protobuf',
  );
}

/** Returns the path of an interpreter with a JUnit XML parser. */
export function pythonForJunit(): Promise<string> {
  return ensureEnvironment('requirements-junit.txt', 'junitparser');
}

/** Creates an environment with the Python version of `.python-version`, and returns its interpreter. */
export async function createPythonEnvironment(folder: string, requirements: string): Promise<string> {
  // pyenv selects the version by the working directory.
  await run(pythonCommand, ['-m', 'venv', folder], { cwd: root });
  const interpreter = getInterpreter(folder);
  await run(interpreter, ['-m', 'pip', 'install', '-q', '-r', requirements], { timeoutMs: 240_000 });
  return interpreter;
}

/**
 * Creates one environment for each Python version and content of the requirements file.
 * @param modules the modules that a complete environment can import
 */
async function ensureEnvironment(file: string, modules: string): Promise<string> {
  const requirements = join(pythonFolder, file);
  const environment = join(cacheFolder(), `${pythonCommand}-${hashContents(await readFile(requirements))}`);
  const interpreter = getInterpreter(environment);
  if (await isInstalled(interpreter, `-cimport ${modules}`)) return interpreter;
  await rm(environment, { recursive: true, force: true });
  return createPythonEnvironment(environment, requirements);
}

function getInterpreter(environment: string): string {
  return join(environment, 'bin', 'python');
}
