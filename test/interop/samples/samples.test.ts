/** Tests that real consumers accept the message of `eddy sample TOPIC | eddy publish TOPIC`. */
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transform } from 'esbuild';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { cleanUp } from '../../conformance/support.ts';
import { run } from '../clients/command.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { installNodePackages } from '../nodePackages.ts';
import { pythonWithFrameworks } from '../pythonEnvironment.ts';

const cli = join(import.meta.dirname, '../../../dist/cli.cjs');

/** Returns the address of a broker. */
async function publishSample(topic: string, cwd: string, ...options: string[]): Promise<string> {
  const [broker = ''] = bootstrapServers();
  const input = await run(process.execPath, [cli, 'sample', topic, ...options], { cwd });
  await run(process.execPath, [cli, 'publish', topic, '--bootstrap-servers', broker], { cwd, input });
  return broker;
}

describe('the sample of a listener', function () {
  this.timeout(300_000);
  const clean = cleanUp();

  it('is accepted by Spring', async () => {
    const cwd = join(import.meta.dirname, '../java-spring-sample');
    const classPath = await compileJava('java-spring-sample');
    const args = [`--spring.kafka.bootstrap-servers=${await publishSample('spring-orders', cwd)}`];
    assert.equal((await runJava(classPath, 'billing.Billing', args, { cwd })).trim(), 'accepted');
  });

  it('reaches each handler of a Spring Boot 4 service, with all its values', async () => {
    const cwd = join(import.meta.dirname, '../java-spring-sample');
    const classPath = await compileJava('java-spring-sample');
    for (const type of ['CratePacked', 'CrateShipped'])
      await publishSample('spring-crates', cwd, '--type', type);
    await publishSample('spring-returns', cwd);
    const args = [`--spring.kafka.bootstrap-servers=${await publishSample('spring-return-texts', cwd)}`];
    const lines = (await runJava(classPath, 'depot.Depot', args, { cwd })).trim().split('\n');
    assert.deepEqual(lines.sort(), ['packed 3', 'parsed 1', 'shipped 2', 'unwrapped 2']);
  });

  it('is accepted by NestJS', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'eddy-sample-'));
    clean.defer(() => rm(folder, { recursive: true }));
    const source = await readFile(join(import.meta.dirname, 'billing.ts.txt'), 'utf8');
    await writeFile(join(folder, 'billing.ts'), source);
    const broker = await publishSample('nest-orders', folder);
    const tsconfigRaw = { compilerOptions: { experimentalDecorators: true } };
    const program = join(folder, 'billing.mjs');
    await writeFile(program, (await transform(source, { loader: 'ts', tsconfigRaw })).code);
    await symlink(
      join(await installNodePackages(join(import.meta.dirname, '../node-nestjs')), 'node_modules'),
      join(folder, 'node_modules'),
    );
    assert.match(await run(process.execPath, [program, broker]), /^accepted$/m);
  });

  it('is accepted by Pydantic', async () => {
    const cwd = import.meta.dirname;
    const args = ['billing.py', await publishSample('python-orders', cwd)];
    assert.equal((await run(await pythonWithFrameworks(), args, { cwd })).trim(), 'accepted');
  });
});
