import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { appendFlags } from '../../../../src/cli/common/commandLineOptions.ts';
import { appendRemedies, type Remedy } from '../../../../src/formats/messages/remedy.ts';
import { appendArguments } from '../../../../src/mcp/tools/toolOptions.ts';
import { listBlockOptions } from '../../../../src/services/run/listBlockOptions.ts';
import { appendFileRemedies } from '../../../../src/views/dashboard/publish/fileOptions.ts';

describe('the remedies of an error', () => {
  const remedies: readonly Remedy[] = [
    { option: 'register', value: 'a a.avsc' },
    { option: 'value-format', value: 'string', goal: 'To send it unchanged, {0}.' },
    { option: 'format', value: 'csv', goal: 'To send it unchanged, {0}.' },
  ];

  it('name only the options that the front end has, in its own syntax', () => {
    assert.equal(
      appendFlags('No.', remedies),
      'No. Run "eddy schema register a a.avsc". To send it unchanged, add --value-format string, or add --format csv.',
    );
    assert.equal(appendArguments('No.', remedies), 'No. To send it unchanged, set valueFormat to string.');
    assert.equal(
      appendRemedies('No.', remedies, listBlockOptions(l10n), l10n),
      'No. To send it unchanged, add "value-format: string".',
    );
    assert.equal(
      appendFileRemedies('No.', remedies, l10n),
      'No. To send it unchanged, select "Options… > File format > CSV".',
    );
  });

  it('leave data that resembles an option unchanged', () => {
    assert.equal(appendArguments('The field "value-format" is new.', []), 'The field "value-format" is new.');
  });

  it('quote a value for the shell', () => {
    assert.equal(appendFlags('No.', [{ option: 'separator', value: ';' }]), "No. Add --separator ';'.");
  });
});
