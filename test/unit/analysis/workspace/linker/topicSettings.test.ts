/** Topic names in configuration files are assigned to the settings that contain them. */
import assert from 'node:assert/strict';
import { findTopicSettings } from '../../../../../src/analysis/workspace/analysis/findTopicSettings.ts';

describe('the settings that contain topic names', () => {
  const cases = {
    'application.properties': 'app.topics=orders,\\\n    payments\n# refunds\n',
    'application.yml': 'app:\n  topics: orders,\n    payments\n# refunds\n',
  };
  for (const [path, text] of Object.entries(cases)) {
    it(`include every name of a value that spans lines in ${path}`, () => {
      const names = ['orders', 'payments', 'refunds'].map((name) => {
        const start = text.indexOf(name);
        return { name, start, end: start + name.length };
      });
      assert.deepEqual(
        findTopicSettings(path, text, names).map(({ key, name }) => `${key} ${name}`),
        ['app.topics orders', 'app.topics payments'],
      );
    });
  }
});
