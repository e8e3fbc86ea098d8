/** Downloads the jars of all interop tests into the cache. CI runs this file during its earlier stages. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { resolveJars } from './mavenJars.ts';

// Maven ends before the optimising compiler pays off.
process.env.MAVEN_OPTS ??= '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC';

/** Must finish before the tests, because Maven's local repository is not safe for concurrent downloads. */
export async function installJars(): Promise<void> {
  const benchmarkOnly = ['java-embedded/pom.xml'];
  for (const pom of globSync('*/pom.xml', { cwd: import.meta.dirname, exclude: benchmarkOnly }))
    await resolveJars(join(import.meta.dirname, pom));
}

if (import.meta.main) await installJars();
