/** Returns the update that fills the form from the first PRODUCER block in the clipboard. */
import { readProducerText } from '../../../formats/kafkaFile/producerText.ts';
import type { DashboardUpdate } from '../dashboardProtocol.ts';
import type { PublishDependencies } from './publishDependencies.ts';

export async function readPastedDraft(dependencies: PublishDependencies): Promise<DashboardUpdate> {
  const text = readProducerText(await dependencies.readClipboard());
  if (text !== undefined) return { type: 'draft', draft: { ...text, copies: 1, stopAfter: null } };
  return { type: 'draftProblems', id: '', problems: [{ field: null, message: dependencies.noProducerText }] };
}
