/**
 * Builds the Go program in `kfake/`, which runs franz-go's kfake with three brokers. kfake accepts any
 * replication factor up to three, but stores each message once and does not replicate it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isInstalled, run } from '../interop/clients/command.ts';
import { ensureCachedFolder, hashContents } from '../interop/mavenJars.ts';

const source = join(import.meta.dirname, 'kfake');

/** Returns the path of the program. Without Go, reports that kfake is missing and returns undefined. */
export async function buildKfake(): Promise<string | undefined> {
  if (!(await isInstalled('go', 'version'))) {
    console.log(
      '\nkfake is missing from the next table, because Go is not installed. Install Go 1.27 or later.',
    );
    return undefined;
  }
  const hash = hashContents(...['main.go', 'go.mod'].map((file) => readFileSync(join(source, file))));
  const folder = await ensureCachedFolder(`kfake-${hash}`, (output) =>
    run('go', ['build', '-o', join(output, 'kfake'), '.'], { cwd: source, timeoutMs: 300_000 }),
  );
  return join(folder, 'kfake');
}
