/** The Keep as Test Message action of Messages and of the Publish form. */
import { lstat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { errorMessage } from '../../../base/errors.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { keptMessagesPath } from '../../../base/projectPaths.ts';
import { readFile, writeFile } from '../../../base/retryingFs.ts';
import { readFormat } from '../../../formats/kafkaFile/formats.ts';
import { type ProducerText, planProducerText } from '../../../formats/kafkaFile/producerText.ts';
import { writeSchemaFormat } from '../../../formats/kafkaFile/schemaFormat.ts';
import { findSavedMessages } from '../../../formats/messages/shape/findSavedMessages.ts';
import { maxKeptFileBytes, withKeptMessage } from '../../../formats/messages/shape/keptMessage.ts';
import { localizeProblem } from '../../../services/run/formatRecord.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { toDisplayPath } from '../host/projectPaths.ts';

/** Reports the result in a notification. Never rejects. */
export async function keepTestMessage(
  host: Pick<HostDialogs, 'notify'> & { readonly l10n: Localizer },
  folder: string | undefined,
  message: ProducerText,
): Promise<void> {
  const { l10n } = host;
  try {
    if (folder === undefined) throw new Error(l10n.t('Open the folder of your project first.'));
    validateMessage(message, l10n);
    await saveMessage(join(folder, keptMessagesPath), withRelativeSchemas(message, folder), l10n);
    void host.notify(
      'info',
      l10n.t('Saved the test message of {0} in {1}.', message.topic, keptMessagesPath),
    );
  } catch (error) {
    void host.notify('error', l10n.t('The test message was not saved. {0}', errorMessage(error)));
  }
}

/** Throws if the block would not be offered as a sample. */
function validateMessage(message: ProducerText, l10n: Localizer): void {
  if (message.topic === '' || message.tombstone || message.value === '')
    throw new Error(l10n.t('It needs a topic and a value.'));
  const planned = planProducerText(message);
  if ('problems' in planned)
    throw new Error(planned.problems.map(({ problem }) => localizeProblem(problem, l10n)).join(' '));
  const file = { path: keptMessagesPath, readText: () => withKeptMessage('', message) };
  if (findSavedMessages(message.topic, [file]).saved?.length !== 1)
    throw new Error(l10n.t('It must be smaller than 64 KB, and must not use variables.'));
}

/** A decoded message names its schema file by an absolute path, which would not work on another machine. */
function withRelativeSchemas(message: ProducerText, folder: string): ProducerText {
  const convertPath = (path = ''): string => (isAbsolute(path) ? toDisplayPath([folder], path) : path);
  const convertFormat = (text: string): string => {
    const parsed = readFormat(text, false);
    if (!('value' in parsed) || parsed.value.name !== 'schema') return text;
    const { origin } = parsed.value;
    if (origin.type !== 'file') return text;
    return writeSchemaFormat({ ...parsed.value, origin: { ...origin, path: convertPath(origin.path) } })
      .format;
  };
  return {
    ...message,
    keyFormat: convertFormat(message.keyFormat),
    keySchema: convertPath(message.keySchema),
    valueFormat: convertFormat(message.valueFormat),
    valueSchema: convertPath(message.valueSchema),
  };
}

async function saveMessage(file: string, message: ProducerText, l10n: Localizer): Promise<void> {
  const sizeProblem = l10n.t('{0} would exceed 1 MB. Remove a block from it.', keptMessagesPath);
  const kindProblem = l10n.t('{0} must be a regular file in UTF-8.', keptMessagesPath);
  const stats = await lstat(file).catch(() => undefined);
  // A link can lead out of the project.
  if (stats?.isFile() === false) throw new Error(kindProblem);
  if (stats !== undefined && stats.size > maxKeptFileBytes) throw new Error(sizeProblem);
  const bytes = stats === undefined ? Buffer.alloc(0) : await readFile(file);
  const previous = bytes.toString();
  if (!bytes.equals(Buffer.from(previous))) throw new Error(kindProblem);
  const content = withKeptMessage(previous, message);
  if (Buffer.byteLength(content) > maxKeptFileBytes) throw new Error(sizeProblem);
  await writeFile(file, content, { flag: stats === undefined ? 'wx' : 'w' });
}
