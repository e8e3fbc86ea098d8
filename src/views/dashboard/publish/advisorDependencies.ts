/** The services that `DraftAdvisor` needs from its host. */
import type { Disposable } from '../../../base/async/disposable.ts';
import type { RecordDecoder } from '../../../client/formats/recordDecoder.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import type { CodeLocation, TopicPayloads } from '../../../formats/messages/shape/declaredPayload.ts';
import type { DashboardHost } from '../host/dashboardHost.ts';
import type { FormSchemas } from './draftSchemas.ts';

export interface AdvisorDependencies {
  readonly formSchemas: FormSchemas;
  readonly workspaceState: DashboardHost['state'];
  readonly flowCode: { onDidChange(listener: () => void): Disposable };
  /** Creates a decoder that detects formats. Never rejects. */
  createDecoder(topic: string): Promise<{ readonly decoder: RecordDecoder }>;
  /** Loads the template functions when a record first needs them. */
  loadTemplates(): Promise<TemplateFunctions>;
  /** Returns undefined if the code cannot be read in time. Never rejects. */
  findPayloads(topic: string, listener?: CodeLocation): Promise<TopicPayloads | undefined>;
  openCode(location: CodeLocation): Promise<void>;
  isExampleTopic(topic: string): boolean;
}
