/**
 * Tests franz-go, which uses the newest API versions, and segmentio/kafka-go, whose Reader uses the oldest.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { cleanUp } from '../../conformance/support.ts';
import { defineClientScenarios, type ScenarioClient } from './clientScenarios.ts';
import { isInstalled, run } from './command.ts';

const folder = join(import.meta.dirname, '../go');

describe('Go clients', function () {
  this.timeout(300_000);
  let programs = '';

  before(async function build() {
    if (!(await isInstalled('go', 'version'))) this.skip();
    programs = await mkdtemp(join(tmpdir(), 'eddy-go-'));
    await run('go', ['build', '-o', `${programs}/`, './...'], { cwd: folder, timeoutMs: 290_000 });
  });

  after(async () => {
    if (programs !== '') await rm(programs, { recursive: true, force: true });
  });

  const client = (name: string, program: string): Pick<ScenarioClient, 'name' | 'codecs' | 'run'> => ({
    name,
    codecs: ['none', 'gzip', 'snappy', 'lz4', 'zstd'],
    run: (action, ...args) => run(join(programs, program), [action, bootstrapServers().join(','), ...args]),
  });

  describe('franz-go', () => {
    const franz = client('franz-go', 'franz');
    defineClientScenarios({ ...franz, protocols: ['classic', 'consumer'], transactions: true }, cleanUp());
  });

  describe('segmentio/kafka-go', () => {
    const segmentio = client('segmentio/kafka-go', 'segmentio');
    defineClientScenarios({ ...segmentio, protocols: ['classic'], transactions: false }, cleanUp());
  });
});
