/** Checks the parts of the schema of `.eddy/naming.json` that are not derived from the validation. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import { presets } from '../../../../src/formats/naming/presets.ts';
import { readTeamConfig } from '../../../../src/formats/naming/teamConfig.ts';
import { teamConfigRule } from '../../../../src/formats/naming/teamConfigRule.ts';

describe('the schema of .eddy/naming.json', () => {
  const validate = new Ajv({ strict: false, validateFormats: false }).compile(teamConfigRule.schema);
  const validTemplates = [
    ...Object.values(presets).map(({ keys }) => keys.template),
    '{data_center}-{domain}',
    '{data-center}_{domain}_topic',
    'my-team.{domain}',
    '{env?}.{domain}.{event+}.{tail*}',
    '{domain?}-events',
  ];
  const invalidTemplates = [
    'orders',
    '{a}{b}',
    '{a}.{b}-{c}',
    '{a}.{b}.{a}',
    '{a?}.{b*}',
    '{a}.{a+}',
    '{a??}.{b}',
  ];

  for (const template of [...validTemplates, ...invalidTemplates]) {
    const isValid = validTemplates.includes(template);
    it(`${isValid ? 'accepts' : 'rejects'} the template ${template}, as Eddy does`, () => {
      assert.equal(validate({ template }), isValid);
      assert.equal('config' in readTeamConfig(JSON.stringify({ template }), defaultConvention), isValid);
    });
  }

  it('is registered for that file name in any folder', () => {
    const { contributes } = JSON.parse(
      readFileSync(join(import.meta.dirname, '../../../../package.json'), 'utf8'),
    ) as {
      readonly contributes: { readonly jsonValidation: readonly object[] };
    };
    assert.deepEqual(contributes.jsonValidation, [
      { fileMatch: '.eddy/naming.json', url: './media/naming.schema.json' },
      { fileMatch: '.eddy/environments.json', url: './media/environments.schema.json' },
      { fileMatch: '.eddy/schemas.json', url: './media/schemas.schema.json' },
      { fileMatch: '.eddy/services.json', url: './media/services.schema.json' },
      { fileMatch: '.eddy/cluster.json', url: './media/cluster.editor.schema.json' },
    ]);
  });
});
