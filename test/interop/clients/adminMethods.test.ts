/**
 * Every public method of Java's `Admin`, with clients of three ages: each call ends as it does with Apache
 * Kafka 4.4, which is written down in adminMethods.txt. `EDDY_CLUSTER=apache-kafka EDDY_REWRITE=1` writes
 * that anew.
 */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { unique } from '../../conformance/support.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { linesOf } from './command.ts';
import { witness } from './witness.ts';

/** By version, the folder whose pom.xml brings the client. */
const clients = { '4.4': 'java-client', '3.9': 'apache-kafka-3.9', '2.8': 'apache-kafka-2.8' } as const;
const file = join(import.meta.dirname, 'adminMethods.txt');
const rewrites = process.env.EDDY_REWRITE === '1' && process.env.EDDY_CLUSTER === 'apache-kafka';

describe("every method of Java's Admin", function () {
  this.timeout(180_000);
  const seen = new Map<string, readonly string[]>();
  const releases = new Map<string, string>();
  const shown = witness("Java's `Admin`", async () => [...releases.values()].join(', '));

  for (const [version, folder] of Object.entries(clients)) {
    it(`ends as with Apache Kafka, called by the client ${version}`, async () => {
      const classPath = await compileJava('java-client', folder);
      const args = [bootstrapServers().join(','), unique('conformance.admin')];
      const [release = '', ...calls] = linesOf(
        await runJava(classPath, 'AdminMethods', args, { timeoutMs: 170_000 }),
      );
      seen.set(version, calls);
      releases.set(version, release);
      assert.deepEqual(
        calls.filter((call) => call.endsWith(': uncalled')),
        [],
        'give these methods arguments in AdminCases.java',
      );
      if (rewrites) return;
      assert.deepEqual([...calls].sort(), [...expectedOf(version)].sort());
      shown.works('Administration', 'every method');
    });
  }

  after(() => {
    if (rewrites) writeFileSync(file, linesWithVersions(seen).join(''));
  });
});

/** `listTopics(): ok [4.4 3.9]` → the call and its end, where the version is among them. */
function expectedOf(version: string): readonly string[] {
  return linesOf(readFileSync(file, 'utf8')).flatMap((line) => {
    const [, call = '', versions = ''] = /^(.*) \[(.*)\]$/.exec(line) ?? [];
    return versions.split(' ').includes(version) ? [call] : [];
  });
}

function linesWithVersions(seen: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const versionsOf = (call: string): readonly string[] =>
    [...seen].filter(([, calls]) => calls.includes(call)).map(([version]) => version);
  return [...new Set([...seen.values()].flat())].map((call) => `${call} [${versionsOf(call).join(' ')}]\n`);
}
