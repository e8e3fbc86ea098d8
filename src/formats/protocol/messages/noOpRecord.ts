/** An empty metadata record, written periodically to advance the high watermark (KIP-835). */
import { message, struct } from '../schema.ts';

export const noOpRecord = message({
  key: 20,
  name: 'NoOpRecord',
  versions: [0, 0],
  flexible: 0,
  struct: struct({}),
});
