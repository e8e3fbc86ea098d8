import assert from 'node:assert/strict';
import { englishFormatter } from '../../../../src/base/formattingLocalizer.ts';
import { resetUser, user } from '../fakeVscode.ts';

const { promptForLogin } = await import('../../../../src/editor/clusters/clusterWizard.ts');

const cluster = {
  id: 'x1',
  name: 'staging',
  bootstrapServers: ['a:1'],
  readOnly: true,
  protocol: 'SASL_SSL',
} as const;
const logins = [
  ['password', { ...cluster, mechanism: 'SCRAM-SHA-512', username: 'dev' }],
  ['token', { ...cluster, mechanism: 'OAUTHBEARER' }],
] as const;

describe('the wizard after a failed login', () => {
  afterEach(resetUser);

  for (const [field, saved] of logins) {
    it(`prompts only for the new ${field}`, async () => {
      user.types = 'renewed';
      const draft = await promptForLogin(
        { saved, secrets: {}, stored: new Set([field]) },
        false,
        englishFormatter,
      );
      assert.deepEqual([draft?.saved, draft?.secrets], [saved, { [field]: 'renewed' }]);
    });
  }
});
