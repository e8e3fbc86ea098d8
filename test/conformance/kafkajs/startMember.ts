import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { CleanUp } from '../support.ts';

interface MemberOptions {
  readonly servers: readonly string[];
  readonly groupId: string;
  readonly topic: string;
  readonly sessionTimeoutMs: number;
}

/** Starts a member in a child process, and returns a function that kills it. */
export function startMember(clean: CleanUp, options: MemberOptions): () => Promise<void> {
  const { servers, groupId, topic, sessionTimeoutMs } = options;
  const file = join(import.meta.dirname, 'memberProcess.ts');
  const args = [file, servers.join(','), groupId, topic, String(sessionTimeoutMs)];
  const member = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(member, 'exit');
  const kill = async (): Promise<void> => {
    member.kill('SIGKILL');
    await exited;
  };
  clean.defer(kill);
  return kill;
}
