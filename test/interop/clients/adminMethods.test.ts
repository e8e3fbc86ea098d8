/**
 * Calls every public method of Java's `Admin` with three client versions. Each call must have the same result
 * as with Apache Kafka 4.4, which is recorded in adminMethods.txt. `EDDY_CLUSTER=apache-kafka EDDY_REWRITE=1`
 * regenerates that file.
 */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { unique } from '../../conformance/support.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { splitLines } from './command.ts';
import { createFeatureRecorder } from './featureRecorder.ts';

/** For each client version, the folder whose pom.xml provides it. */
const clients = { '4.4': 'java-client', '3.9': 'apache-kafka-3.9', '2.8': 'apache-kafka-2.8' } as const;
const file = join(import.meta.dirname, 'adminMethods.txt');
const shouldRewrite = process.env.EDDY_REWRITE === '1' && process.env.EDDY_CLUSTER === 'apache-kafka';

describe("every method of Java's Admin", function () {
  this.timeout(180_000);
  const callsByVersion = new Map<string, readonly string[]>();
  const releases = new Map<string, string>();
  const recorder = createFeatureRecorder("Java's `Admin`", async () => [...releases.values()].join(', '));

  for (const [version, folder] of Object.entries(clients)) {
    it(`has the same result as with Apache Kafka for client ${version}`, async () => {
      const classPath = await compileJava('java-client', folder);
      const args = [bootstrapServers().join(','), unique('conformance.admin')];
      const [release = '', ...calls] = splitLines(
        await runJava(classPath, 'AdminMethods', args, { timeoutMs: 170_000 }),
      );
      callsByVersion.set(version, calls);
      releases.set(version, release);
      assert.deepEqual(
        calls.filter((call) => call.endsWith(': uncalled')),
        [],
        'give these methods arguments in AdminCases.java',
      );
      if (shouldRewrite) return;
      assert.deepEqual([...calls].sort(), [...readExpectedCalls(version)].sort());
      recorder.record('Administration', 'every method');
    });
  }

  after(() => {
    if (shouldRewrite) writeFileSync(file, linesWithVersions(callsByVersion).join(''));
  });
});

/** Returns the calls and results for a client version, from lines such as `listTopics(): ok [4.4 3.9]`. */
function readExpectedCalls(version: string): readonly string[] {
  return splitLines(readFileSync(file, 'utf8')).flatMap((line) => {
    const [, call = '', versions = ''] = /^(.*) \[(.*)\]$/.exec(line) ?? [];
    return versions.split(' ').includes(version) ? [call] : [];
  });
}

function linesWithVersions(callsByVersion: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const findVersions = (call: string): readonly string[] =>
    [...callsByVersion].filter(([, calls]) => calls.includes(call)).map(([version]) => version);
  return [...new Set([...callsByVersion.values()].flat())].map(
    (call) => `${call} [${findVersions(call).join(' ')}]\n`,
  );
}
