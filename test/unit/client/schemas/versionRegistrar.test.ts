/** Tests that skipping the compatibility check leaves a subject's level as it was. */
import assert from 'node:assert/strict';
import { type RegistryAdmin, RegistryError } from '../../../../src/client/schemas/registryService.ts';
import { VersionRegistrar } from '../../../../src/client/schemas/versionRegistrar.ts';

const apicurio = 'http://127.0.0.1/apis/ccompat/v7';

/** @param inherited the level that the registry reports for a subject without its own */
function createRegistry(url: string, own: string | undefined, inherited?: 'NONE') {
  const state = { own, writes: [] as (string | undefined)[], isCompatible: false, versionCount: 0 };
  const registry = {
    url,
    level: async () => state.own ?? inherited,
    async setLevel(_subject: string, level: string | undefined): Promise<void> {
      state.writes.push(level);
      if (level !== undefined || url !== apicurio) state.own = level;
    },
    async register() {
      if (state.own !== 'NONE' && !state.isCompatible)
        throw new RegistryError('incompatible', 'Incompatible.');
      return { version: ++state.versionCount };
    },
  };
  const register = () =>
    new VersionRegistrar(registry as unknown as RegistryAdmin).register({
      subject: 'pots-value',
      source: { kind: 'AVRO', text: '"int"', references: [] },
      skipCompatibilityCheck: true,
    });
  return { state, registry, register };
}

describe('a version that skips the compatibility check', () => {
  for (const inherited of ['NONE', undefined] as const) {
    it(`does not change an inherited level that Apicurio reports as ${inherited}`, async () => {
      const { state, register } = createRegistry(apicurio, undefined, inherited);
      await assert.rejects(
        register(),
        /did not skip.*Set the subject's "compatibility".*other than NONE.*Incompatible/,
      );
      state.isCompatible = true;
      await register();
      assert.deepEqual([state.writes, state.versionCount], [[], 1]);
    });
  }

  for (const [url, own] of [
    [apicurio, 'FULL'],
    [apicurio, 'NONE'],
    ['http://127.0.0.1', undefined],
  ] as const) {
    it(`is registered at ${url} in a subject whose level stays ${own}`, async () => {
      const { state, register } = createRegistry(url, own);
      await register();
      assert.deepEqual([state.own, state.versionCount], [own, 1]);
    });
  }

  it('names the level to restore if the registry fails in between', async () => {
    const { registry, register } = createRegistry(apicurio, 'FULL');
    const { setLevel } = registry;
    registry.setLevel = (subject, level) =>
      level === 'NONE' ? setLevel(subject, level) : Promise.reject(new Error('Timeout.'));
    await assert.rejects(register(), /pots-value may still be NONE\. Set it back to FULL\. Timeout/);
  });
});
