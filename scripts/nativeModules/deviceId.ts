/** Replaces `@vscode/deviceid`, which stores an ID for telemetry in the Windows registry or the home folder. */
import { randomUUID } from 'node:crypto';

export function getDeviceId(): Promise<string> {
  return Promise.resolve(randomUUID());
}
