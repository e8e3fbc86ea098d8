/** A Python with packages of a file in `python/`, in a virtual environment outside the checkout. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isInstalled, run } from './clients/command.ts';
import { cacheFolder, hashContents } from './mavenJars.ts';

export const pythonFolder = join(import.meta.dirname, 'python');

/** Path of an interpreter with the clients of Kafka. */
export function pythonWithClients(): Promise<string> {
  return ensureEnvironment('requirements.txt', 'kafka, confluent_kafka, aiokafka');
}

/** Path of an interpreter with what others have written for schemas. */
export function pythonForSchemas(): Promise<string> {
  return ensureEnvironment(
    'requirements-schemas.txt',
    'confluent_kafka, fastavro, grpc_tools, google.protobuf',
  );
}

/** Path of an interpreter with a reader of JUnit XML. */
export function pythonForJunit(): Promise<string> {
  return ensureEnvironment('requirements-junit.txt', 'junitparser');
}

/** Made once per content of the file. @param modules that are there once it is complete */
async function ensureEnvironment(file: string, modules: string): Promise<string> {
  const requirements = join(pythonFolder, file);
  const environment = join(cacheFolder(), `python-${hashContents(await readFile(requirements))}`);
  const interpreter = join(environment, 'bin', 'python');
  if (await isInstalled(interpreter, `-cimport ${modules}`)) return interpreter;
  await rm(environment, { recursive: true, force: true });
  await run('python3', ['-m', 'venv', environment]);
  await run(interpreter, ['-m', 'pip', 'install', '-q', '-r', requirements], { timeoutMs: 240_000 });
  return interpreter;
}
