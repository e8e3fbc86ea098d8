/** Tests that the import of a connection activates profiles as the settings reader does. */
import assert from 'node:assert/strict';
import { readProperties } from '../../../../../src/services/savedClusters/import/propertiesFile.ts';
import { findSpringClients } from '../../../../../src/services/savedClusters/import/springConfig.ts';

describe('the profiles of an imported connection', () => {
  for (const key of ['include', 'group.dev'])
    it(`applies spring.profiles.${key}`, () => {
      const text = `spring.profiles.active=dev\nspring.profiles.${key}=events\n#---
        spring.config.activate.on-profile=events\nspring.kafka.bootstrap-servers=events:9092`;
      const [client] = findSpringClients(readProperties({ name: 'application.properties', text }));
      assert.equal(client?.profile, 'dev');
    });
});
