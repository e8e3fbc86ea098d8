/** Tests which of the cluster's variables a launch configuration receives. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { addLaunchVariables } from '../../../../src/editor/debug/addLaunchVariables.ts';
import { getClusterVariables } from '../../../../src/services/project/clusterVariables.ts';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';

describe('addLaunchVariables', () => {
  const directory = temporaryDirectory();
  const variables = getClusterVariables('127.0.0.1:9092', 'http://127.0.0.1:8081');
  const launch = { type: 'java', name: 'Billing', request: 'launch' };
  const resolveEnv = async (fields: object, offered = variables) =>
    (await addLaunchVariables({ ...launch, ...fields }, offered, directory())).env;

  it("adds the variables to the user's other variables", async () => {
    const env = await resolveEnv({ env: { PORT: '80' }, envFile: 'missing.env' });
    assert.deepEqual(env, { ...variables, PORT: '80' });
  });

  it("does not override the user's address under any name", async () => {
    const env = await resolveEnv({ env: { KAFKA_BOOTSTRAP_SERVERS: 'localhost:29092' } });
    assert.equal(env.KAFKA_BOOTSTRAP_SERVERS, 'localhost:29092');
    assert.equal(env.SPRING_KAFKA_BOOTSTRAP_SERVERS, undefined);
    assert.equal(env.SCHEMA_REGISTRY_URL, 'http://127.0.0.1:8081');
  });

  for (const name of ['spring.kafka.bootstrap-servers', 'SPRING_KAFKA_BOOTSTRAPSERVERS'])
    it(`recognizes the user's address in ${name}`, async () => {
      const env = { [name]: 'localhost:29092' };
      assert.deepEqual(await resolveEnv({ env }, getClusterVariables('127.0.0.1:9092', undefined)), env);
    });

  it("replaces the terminal's variables with the user's address, except Eddy's own", async () => {
    writeFileSync(
      join(directory(), '.env'),
      'KAFKA_BOOTSTRAP_SERVERS=localhost:1\nSCHEMA_REGISTRY_URL=mock://a',
    );
    const own = { KAFKA_BOOTSTRAP_SERVERS: 'localhost:2', KAFKA_SCHEMA_REGISTRY_URL: 'mock://b' };
    const env = await resolveEnv({ console: 'integratedTerminal', env: own, envFile: '.env' });
    assert.equal(env.SPRING_KAFKA_BOOTSTRAP_SERVERS, 'localhost:2');
    assert.equal(env.EDDY_BOOTSTRAP_SERVERS, undefined);
    assert.equal(env.SCHEMA_REGISTRY_URL, undefined, 'the value of the envFile applies');
  });

  it("replaces an address that Python's debugger has copied from the editor's environment", async () => {
    const inherited = { KAFKA_BOOTSTRAP_SERVERS: 'localhost:1' };
    const resolveServers = async (fields: object): Promise<string> => {
      const python = { ...launch, type: 'debugpy', console: 'internalConsole', env: inherited, ...fields };
      return (await addLaunchVariables(python, variables, directory(), inherited)).env
        .KAFKA_BOOTSTRAP_SERVERS;
    };
    assert.equal(await resolveServers({}), '127.0.0.1:9092');
    assert.equal(await resolveServers({ env: { KAFKA_BOOTSTRAP_SERVERS: 'localhost:2' } }), 'localhost:2');
    assert.equal(await resolveServers({ console: 'integratedTerminal' }), 'localhost:1');
    assert.equal(await resolveServers({ type: 'java' }), 'localhost:1');
  });

  it('keeps the values of each envFile', async () => {
    writeFileSync(join(directory(), 'a.env'), '\ufeffKAFKA_BOOTSTRAP_SERVERS=localhost:29092\r\n');
    writeFileSync(join(directory(), 'b.env'), 'export SCHEMA_REGISTRY_URL=mock://test');
    assert.deepEqual(await resolveEnv({ envFile: ['a.env', 'b.env'] }), {});
  });

  it('rejects an envFile above the limit', async () => {
    writeFileSync(join(directory(), '.env'), '#'.repeat(1024 * 1024 + 1));
    await assert.rejects(resolveEnv({ envFile: '.env' }), /at most 1 MiB/);
  });

  it('changes nothing for an attach, for a list in env, or without variables', async () => {
    assert.equal(await resolveEnv({ request: 'attach' }), undefined);
    assert.deepEqual(await resolveEnv({ env: ['PORT=80'] }), ['PORT=80']);
    assert.equal(await resolveEnv({}, {}), undefined);
  });
});
